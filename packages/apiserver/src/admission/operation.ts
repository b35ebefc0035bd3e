export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';
