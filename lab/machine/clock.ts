/**
 * A lab machine's clock stops while its host sleeps. The book lets chrony step the clock only at the start, as suits a
 * real machine, so the lab adds a drop-in: chrony may step at any time, and polls every 16 seconds. systemd
 * reads the drop-in from a credential, so nothing changes on the machine's disk.
 */
const DROP_IN = `[Service]
ExecStartPost=-+/usr/bin/chronyc -m "makestep 1 -1" "minpoll ROUTER 4" "maxpoll ROUTER 4"
`;

export const CLOCK_CREDENTIAL = 'systemd.unit-dropin.chrony.service';

/** In base64, as the kernel's command line and the firmware's tables carry it. */
export const clockDropIn = (router: string): string => btoa(DROP_IN.replaceAll('ROUTER', router));
