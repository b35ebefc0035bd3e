/** An event that a plan wants recorded; the controller adds the object that it is about. */
export interface PlannedEvent {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}
