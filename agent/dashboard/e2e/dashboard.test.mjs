// One suite, on a community of its own: CLOUDY_SUITE=apps. CLOUDY_FLOWS=stacks,apps runs single flows.
import { after, afterEach, before } from 'node:test';
import { begin, end, leave } from './stage.mjs';

/**
 * What is in one suite shares its community, in this order; no suite needs another.
 * Beside its flows stands what `begin` may leave out for them.
 */
const SUITES = {
  community: {
    flows: 'away services network neighbours signing people modules dns graphs padlock door node',
    catalogue: false,
  },
  sharing: { flows: 'sync video copies standin', cellar: false, catalogue: false },
  apps: { flows: 'stacks engine apps backups keyboard', cellar: false, roofShares: false },
  pages: { flows: 'walk large seldom hostile issues' },
  tasks: { flows: 'tasks', cellar: false, roofShares: false },
};

const { CLOUDY_SUITE: suite = '', CLOUDY_FLOWS: single } = process.env;
const flows = single?.split(',') ?? SUITES[suite]?.flows.split(' ');
if (!flows) throw new Error(`CLOUDY_SUITE is one of ${Object.keys(SUITES).join(', ')}`);

before(() => begin(Object.keys(SUITES).indexOf(suite) + 1, single ? {} : SUITES[suite]));
after(end);
afterEach(leave);

for (const flow of flows) await import(`./flows/${flow}.mjs`);
