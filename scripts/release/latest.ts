/** The commit of the latest release. The tests of upgrades start from it. */
export const LATEST_RELEASE = '045c57b23';
