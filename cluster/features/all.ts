/** The optional chapters, in the order of their fields and variables. */
import type { Feature } from '../plan/feature.ts';
import { alertsFeature } from './alerts.ts';
import { applicationsFeature } from './applications.ts';
import { backupFeature } from './backup.ts';
import { dhcpFeature } from './dhcp.ts';
import { gitopsFeature } from './gitops.ts';
import { metricsFeature } from './metrics.ts';
import { operatorsFeature } from './operators.ts';
import { publicCertificatesFeature } from './public-certificates.ts';

export const FEATURES: Feature[] = [
  dhcpFeature,
  backupFeature,
  alertsFeature,
  applicationsFeature,
  operatorsFeature,
  metricsFeature,
  gitopsFeature,
  publicCertificatesFeature,
];
