/** What the node answers. TypesReferenceTest writes this file from the API's records. */

export interface AccessList {
  /** Local accounts first, then by login; no removed ones. */
  people: PersonAccess[];
  /** How many match, also beyond the limit. */
  total: number;
  /** The public ones, and those that any of these people may open. */
  sites: ListedSite[];
  /** Whether the node has an LDAP directory, whose members can be given a role. */
  ldap: boolean;
}

export interface Account {
  /** The login that rules and apps know; no other account ever gets it. */
  name: string;
  /** Never reused; the same at every node for an LDAP entry with a UUID. */
  id: string;
  /** What its owner types to log in. */
  logs_in_as: string;
  /** Whether it is an entry of the LDAP directory. */
  ldap: boolean;
  /** For an LDAP account, as last seen. */
  role: 'guest' | 'tenant' | 'viewer' | 'operator' | 'admin';
  locked: boolean;
  removed: boolean;
  /** Whether changed LDAP settings do not admit it, or the directory does not confirm it. */
  excluded: boolean;
  /** Whether it has the right to be hosted. */
  tenant: boolean;
  /** Whether it is a guest who is not of the household. */
  friend: boolean;
  /** Whether the account has ever opened an app. */
  opened_app: boolean;
  /** Whether it gets the apps that are for the family. */
  family: boolean;
  /** Whether it is a guest of an earlier release, who counts as family until setFriend. */
  unconfirmed: boolean;
  /** Whether it is only in the directory: it opens the apps whose rules name it, as a guest. */
  no_role: boolean;
  /** The role that an admin gave an LDAP account, whatever its groups are. */
  granted?: 'guest' | 'tenant' | 'viewer' | 'operator' | 'admin';
  /** Whether it is refused until it is relinked to an earlier account, or unlocked. */
  waiting: boolean;
}

export interface AccountList {
  accounts: Account[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface AdoptedStack {
  /** The stack's name. */
  name: string;
  /** Whether this node manages it; false if it was created outside Cloudy and not adopted. */
  managed: boolean;
  desired: 'up' | 'down';
  state: 'ok' | 'starting' | 'saving' | 'failing' | 'stopped' | 'down' | 'unknown';
  /** Whether its first start failed, so that it has never run. */
  install_failed: boolean;
  /** The version that was applied last; 0 for none. */
  version: number;
  /** Whether its files are not those that were applied. */
  changed: boolean;
  /** Whether it runs on all nodes of the Swarm that this one manages. */
  swarm: boolean;
  /** Where its files are. */
  folder?: string;
  /** Why the last change did not succeed; of one in a Swarm also what does not run now, and why. */
  problem?: string;
  problem_said?: Said;
  services: StackService[];
  app?: StackApp;
  /** What applying its files will change. */
  notes: string[];
  notes_said?: SaidValue[];
}

export interface Agent {
  /** The node's name. */
  name: string;
  /** Its display name; by default its name. */
  title: string;
  /** The version of Cloudy. */
  version: string;
  /** The community's name; may be empty. */
  community: string;
  /** SHA-256 of the node's public key in X.509 encoding. */
  key_fingerprint: string;
  uptime_seconds: number;
  /** The advertised address, ip:port. */
  gossip_address: string;
  status: 'alive' | 'leaving' | 'left' | 'failed';
  profile: 'lan' | 'wan' | 'local' | 'mesh';
  /** Whether gossip is encrypted. */
  encrypted: boolean;
  /** How many there are of each status. */
  members: { alive: number; leaving: number; left: number; failed: number };
}

export interface AgreementList {
  agreements: NodeAgreement[];
}

export interface AlertRecipients {
  to: string[];
  mail_server: string;
  language: 'ca' | 'es' | 'en';
  /** Whether somebody has seen a test message arrive with these settings. */
  confirmed: boolean;
}

export interface Announcement {
  id: string;
  type: string;
  name: string;
  description: string;
  endpoints: ServiceEndpoint[];
  attributes: Record<string, string>;
  check: Check;
  health?: Health;
  last_result?: LastResult;
  legacy_nodes_see_it: boolean;
}

export interface Announcements {
  announcements: Announcement[];
  /** Services of containers that were withdrawn. */
  unshared: Unshared[];
}

export interface App {
  id: string;
  catalogue: string;
  version: string;
  title: string;
  tagline: string;
  category: string;
  /** Bytes it needs. */
  memory: number;
  /** Bytes its images and first data need. */
  disk: number;
  multi_instance: boolean;
  /** Whether its images are for this machine. */
  fits: boolean;
  /** Whether it has an icon. */
  icon: boolean;
  architectures: string[];
  /** The policy exceptions that an admin must grant. */
  asks: StackAsk[];
  description: string;
  licence: string;
  homepage?: string;
  fields: AppField[];
  announces: AppAnnouncement[];
  saved_volumes: string[];
  /** What was changed or dropped when the app was converted from a store. */
  notes: string[];
  /** Whether it can currently be served through the reverse proxy only. */
  door: boolean;
  /** Whether they can open it there on the home network, without HTTPS. */
  home: boolean;
  /** Whether its pages work only with HTTPS. */
  needs_https: boolean;
  /** Whether people will log in with their account on this node, or need a separate one; present only if the app supports single sign-on. */
  node_login?: boolean;
  warnings: AppWarning[];
}

export interface AppAction {
  id: string;
  label: string;
  fields: AppField[];
}

export interface AppActionOutput {
  /** What the command printed. */
  output: string;
}

export interface AppAnnouncement {
  service: string;
  type: string;
  name: string;
  port: string;
  path?: string;
}

export interface AppAnswer {
  name: string;
  /** string, password, secret, integer, boolean, choice, port or size. */
  type: string;
  label: string;
  required: boolean;
  help?: string;
  default?: string;
  max_length?: number;
  /** RE2; all of the value matches it. */
  pattern?: string;
  min_length?: number;
  min?: number;
  max?: number;
  protocol?: 'tcp' | 'udp';
  options?: AppOption[];
  /** Its current value; never returned for a secret. */
  value?: string;
  /** Whether it cannot be changed. */
  fixed: boolean;
}

export interface AppField {
  name: string;
  /** string, password, secret, integer, boolean, choice, port or size. */
  type: string;
  label: string;
  required: boolean;
  help?: string;
  default?: string;
  max_length?: number;
  /** RE2; all of the value matches it. */
  pattern?: string;
  min_length?: number;
  min?: number;
  max?: number;
  protocol?: 'tcp' | 'udp';
  options?: AppOption[];
}

export interface AppLogin {
  login: AppLoginField[];
}

export interface AppLoginField {
  name: string;
  label: string;
  value: string;
  secret: boolean;
}

export interface AppOption {
  value: string;
  label: string;
}

export interface AppSettings {
  fields: AppAnswer[];
  actions: AppAction[];
  /** Whether it is closed until it has its admin. */
  unclaimed: boolean;
  warnings: AppWarning[];
}

export interface AppSummary {
  id: string;
  catalogue: string;
  version: string;
  title: string;
  tagline: string;
  category: string;
  /** Bytes it needs. */
  memory: number;
  /** Bytes its images and first data need. */
  disk: number;
  multi_instance: boolean;
  /** Whether its images are for this machine. */
  fits: boolean;
  /** Whether it has an icon. */
  icon: boolean;
  architectures: string[];
  /** The policy exceptions that an admin must grant. */
  asks: StackAsk[];
}

export interface AppUpdates {
  stack: string;
  version: string;
  /** The version in its catalogue; only if it differs. */
  newest?: string;
  when: 'ask' | 'tried' | 'now';
  trial: Trial;
  /** Why the installed version should no longer be relied on. */
  warnings: AppWarning[];
}

export interface AppWarning {
  text: string;
  text_said?: Said;
}

export interface Apps {
  /** The total number of matches. */
  total: number;
  apps: AppSummary[];
}

export interface AuditEntries {
  /** The newest first. */
  entries: AuditEntry[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface AuditEntry {
  time: string;
  who: string;
  /** The authentication method, as in means; empty if unauthenticated. */
  how: string;
  from: string;
  /** Such as service.announce. */
  action: string;
  object: string;
  outcome: 'done' | 'refused' | 'failed';
  detail: string;
}

export interface Backup {
  id: string;
  stack: string;
  made: string;
  size: number;
  form: 'archive' | 'repository';
  /** Why it was made: `asked`, `scheduled`, `before update`, `before removal`, `before restore`, `failed update` or `failed restore`. Not there if the backup cannot be read. */
  reason?: string;
  /** Bytes of all that it holds, unpacked. Not there if the backup cannot be read. */
  unpacked_size?: number;
}

export interface BackupChoice {
  stack: string;
  /** Bytes of its data; -1 where they could not be counted. */
  size: number;
  /** Whether it predates automatic backups, and nobody has chosen yet whether to enable them. */
  open: boolean;
}

export interface BackupChoices {
  stacks: BackupChoice[];
}

export interface BackupContent {
  id: string;
  stack: string;
  made: string;
  reason: string;
  unpacked_size: number;
  files: BackupFile[];
  data: BackupVolume[];
  /** Images that were made on this node: no registry has them. */
  images: BackupImage[];
  /** Places where the stack may have data that are not in the backup. */
  left_out: BackupPlace[];
}

export interface BackupEntry {
  /** The display name. */
  name: string;
  /** The path to use in requests. Bytes that are not UTF-8 are encoded as U+EF80 to U+EFFF. */
  path: string;
  kind: 'folder' | 'file' | 'link' | 'other';
  /** Bytes of a file; -1 where that is not known. */
  size: number;
  modified: string;
}

export interface BackupFile {
  name: string;
  size: number;
}

export interface BackupFolder {
  /** Where it is, with the volume's name. */
  path: string;
  /** The top folder: `/`, or the only volume. */
  top: string;
  /** Folders first, by their names. */
  files: BackupEntry[];
  /** The cursor for the next page, if there is one. */
  next?: string;
}

export interface BackupImage {
  image: string;
  size: number;
  sha256: string;
}

export interface BackupPlace {
  /** A volume or a folder of the node. */
  place: string;
  /** Bytes on the disk; -1 where they could not be counted. */
  size: number;
}

export interface BackupSchedule {
  stack: string;
  at: string;
  daily: number;
  weekly: number;
  monthly: number;
  /** The day of a weekly backup; absent for a daily one. */
  day?: 'monday' | 'tuesday' | 'wednesday' | 'thursday' | 'friday' | 'saturday' | 'sunday';
  last?: string;
  problem?: string;
  problem_said?: Said;
}

export interface BackupSchedules {
  schedules: BackupSchedule[];
  /** The stacks that cannot be read, and so cannot be backed up. */
  unreadable: BackupUnreadable[];
}

export interface BackupSheet {
  node: string;
  /** The restic repository on this box. */
  repository: string;
  /** The repository's password. */
  password?: string;
  /** The code that confirms that this sheet is saved. */
  code: string;
  /** All of the sheet, with the key of off-site backups, as a text to print. */
  text: string;
}

export interface BackupUnreadable {
  stack: string;
  problem: string;
}

export interface BackupVerdict {
  stack: string;
  /** Whether everything needed to restore it on a new box is confirmed. */
  comes_back: boolean;
  /** The time of the data that a new box would get. */
  as_of?: string;
  check: DoctorCheck;
  /** When its newest backup on this box was made. */
  saved?: string;
  /** The time since which all of that backup has been verified. */
  read?: string;
  /** The time of its newest off-site backup. */
  copied?: string;
  /** When its last restore test was run, if it passed. */
  tested?: string;
  /** Places that the owner or the app's author wants in no backup. */
  left_out: string[];
  /** Those of them that the owner has excluded. */
  declined: string[];
}

export interface BackupVerdicts {
  stacks: BackupVerdict[];
  /** When a recovery sheet with today's keys was saved. */
  sheet_saved?: string;
}

export interface BackupVersion {
  /** The newest backup with this version of the file. */
  id: string;
  made: string;
  size: number;
  modified: string;
}

export interface BackupVersions {
  versions: BackupVersion[];
}

export interface BackupVolume {
  volume: string;
  size: number;
  /** The checksum of an archive's part; empty in the repository, which has one for each chunk. */
  sha256: string;
  /** The host folder or external volume that it is, if it is one. */
  shared?: string;
}

export interface Backups {
  backups: Backup[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface Box {
  /** Whether root has turned box care on; if not, all else is empty. */
  enabled: boolean;
  reboot_needed: boolean;
  /** Whether the agent may use Docker, and is set to. */
  docker_granted: boolean;
  /** Whether security updates are installed every day. */
  automatic_updates: boolean;
  /** The apt repositories that those updates leave out. */
  not_updated: string[];
  /** The apt repository of Cloudy's upgrades; empty for none. */
  repository: string;
  /** A newer Cloudy that apt knows of; empty for none. */
  newer: string;
  /** The IPv4 address on the link of the default route. */
  address: string;
  /** automatic (DHCP), trial (reverts unless confirmed), fixed, or unmanaged. */
  address_mode: string;
  /** The address before a change that nobody has accepted. */
  former_address?: string;
  disks: BoxDisk[];
  /** The time zone of the agent's schedules, such as Europe/Madrid. */
  time_zone: string;
}

export interface BoxDisk {
  /** The kernel's name, such as sdb. */
  name: string;
  title: string;
  /** Bytes. */
  size: number;
  /** Confirms that this disk is meant when it is erased. */
  identity: string;
  /** Labels or types of its file systems. */
  contents: string[];
  /** A mount point or another use; empty if it may be erased. */
  used_by: string;
  /** Whether Cloudy has mounted it, and so can eject it. */
  ejectable: boolean;
  /** The first file names in its top folder, if Cloudy has mounted it. */
  files: string[];
  /** Bytes in use, if it has such files. */
  used: number;
  /** By SMART: ok, hot, worn, failing or unknown. */
  health: string;
}

export interface Catalogue {
  name: string;
  /** Increases with each version; for a store, the Unix time when it was fetched. */
  version: number;
  /** Only for signed catalogues. */
  expires?: string;
  /** Only for stores. */
  fetched?: string;
  /** The number of apps. */
  apps: number;
  /** How many apps of a store could not be read. */
  left_out?: number;
  source: string;
  signed: boolean;
  /** The skipped apps and the reasons; only when one store is requested. */
  problems?: LeftOutApp[];
}

export interface Catalogues {
  catalogues: Catalogue[];
}

export interface Check {
  /** By default, based on the first endpoint. */
  kind?: 'http' | 'https' | 'tcp' | 'udp' | 'dns' | 'pushed' | 'none';
  /** The path that http and https checks request. */
  path?: string;
  /** The name that a dns check resolves. */
  name?: string;
  interval?: string;
  timeout?: string;
  /** Failures in a row until it is failing. */
  down?: number;
  /** Successes in a row until it is ok again. */
  up?: number;
}

export interface CheckedPort {
  /** Such as 7946/udp, or 7800-7807/tcp. */
  port: string;
  /** A module, gossip, peers, invitations or tunnels. */
  used_by: string;
  state: 'open' | 'tunnel' | 'closed';
}

export interface CloudyUpdates {
  version: string;
  /** The newest that a member runs; only if it is newer. */
  newest?: string;
  trial: Trial;
}

export interface Container {
  id: string;
  name: string;
  /** The image, as it was requested. */
  image: string;
  state:
    | 'created'
    | 'running'
    | 'paused'
    | 'restarting'
    | 'removing'
    | 'exited'
    | 'dead'
    | 'unknown';
  /** The state in human-readable form. */
  status: string;
  /** The result of its health check; absent if it has none. */
  health?: 'none' | 'starting' | 'healthy' | 'unhealthy';
  created: string;
  ports: PublishedPort[];
  networks: string[];
  /** Anybody may have written them. Most values are hidden from viewers. */
  labels: Record<string, string>;
  /** Whether this node created it, manages its stack, or adopted it. */
  managed: boolean;
  /** The desired state of an adopted container. */
  desired?: 'up' | 'down';
  /** Why its labels could not be announced. */
  not_announced?: string;
}

export interface ContainerDetail {
  id: string;
  name: string;
  /** The image, as it was requested. */
  image: string;
  state:
    | 'created'
    | 'running'
    | 'paused'
    | 'restarting'
    | 'removing'
    | 'exited'
    | 'dead'
    | 'unknown';
  /** The state in human-readable form. */
  status: string;
  /** The result of its health check; absent if it has none. */
  health?: 'none' | 'starting' | 'healthy' | 'unhealthy';
  created: string;
  ports: PublishedPort[];
  networks: string[];
  /** Anybody may have written them. Most values are hidden from viewers. */
  labels: Record<string, string>;
  image_id: string;
  /** The last output of its health check. */
  health_output?: string;
  entrypoint: string[];
  command: string[];
  /** Their names; their values may be secret. */
  variables: string[];
  user?: string;
  tty: boolean;
  started?: string;
  finished?: string;
  exit_code: number;
  out_of_memory: boolean;
  restarts: number;
  error?: string;
  mounts: ContainerMount[];
  /** By network. */
  addresses: Record<string, string>;
  /** Its host configuration, with Docker's own keys; empty for viewers. */
  host_config: Record<string, unknown>;
  /** Whether this node created it, manages its stack, or adopted it. */
  managed: boolean;
  /** The desired state of an adopted container. */
  desired?: 'up' | 'down';
  /** Policy violations of a standalone container created outside Cloudy; it can be adopted if there are none. */
  refusals?: Refusal[];
}

export interface ContainerMount {
  kind: 'volume' | 'bind' | 'tmpfs' | 'other';
  source: string;
  target: string;
  read_only: boolean;
}

export interface ContainerStats {
  at: string;
  cpu_percent: number;
  memory: number;
  memory_limit: number;
  pids: number;
  received: number;
  sent: number;
  read: number;
  written: number;
}

export interface Containers {
  containers: Container[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface DeviceAdded {
  owner: string;
  name: string;
  /** Shown this once. */
  password: string;
}

export interface DeviceList {
  devices: DeviceLogin[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface DeviceLogin {
  owner: string;
  name: string;
  created: string;
  /** When it was last used, to the hour; absent if never. For a browser, when it signed in. */
  used?: string;
  /** When it expires unless the directory confirms its owner first; absent for a local user's password. */
  expires?: string;
  /** Whether it is a browser that stays signed in to apps, and not a password. */
  remembered: boolean;
}

export interface Doctor {
  checks: DoctorCheck[];
}

export interface DoctorCheck {
  name: string;
  /** Its display name. */
  title: string;
  title_said?: Said;
  state: 'ok' | 'failing' | 'warning' | 'unknown';
  evidence: string;
  evidence_said?: Said;
  /** What to do; empty if nothing is wrong. */
  remedy: string;
  remedy_said?: Said;
  /** The message code, for translation. */
  code: string;
  /** The values for the message's placeholders, by name. */
  seen: Record<string, string>;
  seen_said?: Record<string, Said>;
  /** When the evidence was observed; only of an issue, which fails or warns. */
  observed?: string;
}

export interface Engine {
  state: 'ok' | 'unknown';
  /** Why it is unknown, and what to do. */
  reason?: string;
  reason_said?: Said;
  version?: string;
  api_version?: string;
  system?: string;
  kernel?: string;
  root?: string;
  storage?: string;
  cgroups?: number;
  limits_memory?: boolean;
  live_restore?: boolean;
  manages_swarm?: boolean;
  warnings?: string[];
  since: string;
  /** Why containers are not announced, by their name. */
  not_announced: Record<string, string>;
}

/** In bytes. */
export interface EngineUsage {
  images: number;
  containers: number;
  build_cache: number;
  volumes: Record<string, number>;
}

export interface Factor {
  owner: string;
  name: string;
  kind: 'code' | 'passkey';
  created: string;
  used?: string;
}

export interface FactorOffer {
  /** The TOTP key for an authenticator app, in base32. */
  key: string;
  /** The same key as a URI, for a QR code. */
  uri: string;
  /** For a passkey, in URL-safe base64. */
  challenge: string;
}

export interface Fault {
  /** The query or path parameter at fault. */
  parameter?: string;
  /** A JSON pointer into the request body. */
  pointer?: string;
  /** The app field at fault. */
  field?: string;
  /** The key at fault in a Compose file or a container. */
  key?: string;
  detail: string;
  detail_said?: Said;
}

export interface GuideState {
  /** Whether Home offers to continue the setup. */
  open: boolean;
}

export interface Health {
  state: 'ok' | 'failing' | 'unknown';
  evidence: string;
  evidence_said?: Said;
}

export interface HostingStatus {
  open: boolean;
  total: Quota;
  each: Quota;
  compose: boolean;
  /** How many more tenants fit. */
  places: number;
  /** Why the node cannot host now; not for tenants. */
  problem?: string;
  problem_said?: Said;
  /** A tenant sees only their own entry. */
  tenants: TenantStatus[];
}

export interface Image {
  id: string;
  tags: string[];
  digests: string[];
  created: string;
  size: number;
}

export interface Images {
  images: Image[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface Installed {
  installed: InstalledStack[];
}

export interface InstalledStack {
  /** The stack's name. */
  name: string;
  /** Whether this node manages it; false if it was created outside Cloudy and not adopted. */
  managed: boolean;
  desired: 'up' | 'down';
  state: 'ok' | 'starting' | 'saving' | 'failing' | 'stopped' | 'down' | 'unknown';
  /** Whether its first start failed, so that it has never run. */
  install_failed: boolean;
  /** Why the last change did not succeed; of one in a Swarm also what does not run now, and why. */
  problem?: string;
  problem_said?: Said;
  title: string;
  /** The path of its icon. */
  icon?: string;
  /** Whether a name and password are known. */
  login: boolean;
  /** Whether the app has accounts of its own, and does not take those of the node. */
  own_account: boolean;
  /** Whether the app takes the node's accounts, which it does only at its HTTPS name. */
  single_sign_on: boolean;
  /** Where a browser finds it: by its port, or else only by name. */
  url?: string;
  /** Where a browser finds it by name, if it can look up the names of this node's reverse proxy. */
  by_name?: string;
  /** Where it opens on the home network, without HTTPS. */
  home?: string;
  /** The link to that for the calling device, if it is on that network. It signs that device in there, once and within a minute. */
  home_link?: string;
  /** Where other programs find it, if browsers do not: `udp://HOST:PORT`. */
  address?: string;
  /** The id under which it is announced, or would be. */
  service?: string;
  /** Whether it is announced to the community. */
  shared?: boolean;
  /** Why its last backup by schedule did not succeed. */
  backup_problem?: string;
  backup_problem_said?: Said;
}

export interface Invitation {
  id: string;
  expires: string;
  /** The address that first used the invitation; no other address can use it after that. */
  guest?: string;
}

export interface Invitations {
  invitations: Invitation[];
}

export interface Invited {
  id: string;
  expires: string;
  /** The address that first used the invitation; no other address can use it after that. */
  guest?: string;
  /** For cloudy setup --invitation, cloudy join, or the dashboard. */
  code: string;
}

export interface Job {
  id: string;
  /** The action, as named in the audit log. */
  action: string;
  /** The object of the action. */
  object: string;
  /** Who asked for it. */
  by: string;
  state: JobState;
  /** The current step, in human-readable form. */
  step: string;
  step_said?: Said;
  /** How much of the step is done. */
  done: number;
  /** The step's total, if known. */
  total?: number;
  /** Whether the requested result is ready. The job may still be checking that it stays healthy. */
  ready: boolean;
  begun: string;
  ended?: string;
  /** The result, once the job is done; its schema is given by the operation that started it. */
  result?: Record<string, unknown>;
  problem?: Problem;
  /** What it could not undo, or had to kill; empty if nothing. */
  warning: string;
  warning_said?: Said;
}

export type JobState = 'waiting' | 'running' | 'done' | 'failed' | 'cancelled';

export interface Jobs {
  /** The newest first. */
  jobs: Job[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface KeyReport {
  /** Whether every node has done it. */
  complete: boolean;
  /** How many were asked. */
  nodes: number;
  /** How many answered. */
  responses: number;
  /** How many of those failed. */
  errors: number;
  /** Whether this node writes its keys to a keyring file, and so has them after a restart. */
  kept: boolean;
  /** Messages from nodes, by node name. */
  messages: Record<string, string>;
  /** Members that have failed or left, and so were not asked. */
  away: string[];
}

export interface LastResult {
  state: 'ok' | 'failing' | 'unknown';
  evidence: string;
  evidence_said?: Said;
  age_ms: number;
  in_a_row: number;
}

export interface LeftOutApp {
  app: string;
  reason: string;
}

export interface ListedSite {
  id: string;
  title: string;
  /** Whether it opens without a login. */
  everybody: boolean;
  /** The site's stack, if it runs in a container. */
  stack?: string;
  /** A `data:` URL. */
  icon?: string;
}

export interface LoginDelay {
  /** What is delayed: one wrong password that a device repeats, an account, or an address. */
  scope: 'password' | 'account' | 'address';
  /** Empty for an address. */
  login: string;
  /** An address or an IPv6 network; empty for an account. */
  from: string;
  failures: number;
  /** Until the next attempt; 0 for five minutes after that. */
  seconds: number;
}

export interface LoginDelays {
  /** At most 100, those with the most failures first. */
  delays: LoginDelay[];
}

export interface Member {
  name: string;
  /** ip:port */
  address: string;
  status: 'alive' | 'leaving' | 'left' | 'failed';
  tags: Record<string, string>;
  /** Degrees north, as reported by the node. */
  latitude?: number;
  /** Degrees east. */
  longitude?: number;
  protocol: MemberProtocol;
  /** Only for the responding node: why it advertises this address. */
  address_reason?: string;
  /** The estimated round trip in milliseconds, where it is known. */
  rtt_ms?: number;
}

export interface MemberProtocol {
  min: number;
  max: number;
  current: number;
  serf_min: number;
  serf_max: number;
  serf_current: number;
}

export interface Members {
  /** How many match, whatever the limit. */
  total: number;
  /** The member from which round-trip times are estimated. */
  near: string;
  members: Member[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface Module {
  id: string;
  /** The name used in commands, which also accept the id. */
  name: string;
  /** By language. */
  title: Record<string, string>;
  /** By language. */
  summary: Record<string, string>;
  modes: ('process' | 'container' | 'external')[];
  enabled: boolean;
  run?: 'process' | 'container' | 'external';
  phase: 'disabled' | 'stopped' | 'waiting' | 'running';
  /** Also failing while it has a failing issue. */
  health: 'ok' | 'failing' | 'unknown';
  /** The evidence for its health. */
  evidence: string;
  evidence_said?: Said;
  /** Whether its service passes its own check, whatever its issues. */
  serving: boolean;
  since: string;
  endpoints: string[];
  /** The ids of what it announces. */
  services: string[];
  facts: Record<string, string>;
  metrics: Record<string, number>;
}

export interface ModulePackages {
  /** The declared Debian packages that are not installed. */
  missing: string[];
  /** Whether box care is on, so that an admin can install them. */
  installable: boolean;
}

export interface Modules {
  modules: Module[];
  /** The folder of plug-ins, whose commands `cloudy` finds there. */
  plugins?: string;
  refused_plugins: RefusedPlugin[];
}

export interface NetworkIssue {
  evidence: string;
  evidence_said?: Said;
  fix?: string;
  fix_said?: Said;
}

export interface NetworkStatus {
  way: 'unknown' | 'direct' | 'forwarded' | 'tunnel' | 'unreachable';
  /** This box's own address. */
  listen_address: string;
  /** The advertised gossip endpoint. */
  announced: string;
  /** The address that neighbours probed. */
  probed_address?: string;
  /** The neighbour whose tunnel is in use. */
  through?: string;
  /** The neighbours that answered. */
  checked_by: string[];
  /** Whether the node may ask its router for port mappings. */
  ask_router: boolean;
  ports: CheckedPort[];
  issues: NetworkIssue[];
}

export interface NodeAgreement {
  node: string;
  /** The fingerprint of its key; empty if an older release stored none. */
  key_fingerprint: string;
  /** backup, tunnel or a module's id. */
  kind: string;
  /** Distinguishes agreements of the same kind. */
  subject: string;
  /** Incoming if the other node asked. */
  direction: 'incoming' | 'outgoing';
  state: 'asked' | 'granted' | 'refused' | 'ended';
  /** Whether the other node took its grant back. Ending it dismisses the issue. */
  lost: boolean;
  terms: Record<string, string>;
}

export interface Notice {
  node: string;
  text: string;
  until: string;
  own: boolean;
}

export interface NoticeList {
  /** Five at most. */
  notices: Notice[];
}

export interface OfferedApp {
  id: string;
  catalogue: string;
  title: string;
  /** Bytes: the sum of its containers' limits. */
  memory: number;
  /** Bytes that its images and first data need. */
  disk: number;
  /** Whether it fits what a new tenant gets. */
  fits: boolean;
}

export interface OfferedApps {
  apps: OfferedApp[];
}

export interface OfferedHost {
  node: string;
  /** Where its tenants log in. */
  url: string;
  /** How many more tenants fit. */
  places: number;
  each: Quota;
  /** Whether it runs Compose files, and not only catalogue apps. */
  compose: boolean;
  /** Its uptime over 30 days, as measured by neighbours and reported by the host. */
  uptime_percent?: number;
}

export interface OfferedHosts {
  /** The nearest first. */
  hosts: OfferedHost[];
}

export interface OpenVote {
  node: string;
  key_fingerprint: string;
  /** The key that is to get the name; without it the vote is to revoke. */
  successor_fingerprint?: string;
  votes: number;
}

export interface OwnFactors {
  factors: Factor[];
  /** Whether admins are read-only until they have a second factor. */
  required: boolean;
  /** How many backup codes are unused. */
  backup_codes_left: number;
  /** Those that were made just now; they are not shown again. */
  backup_codes: string[];
}

export interface OwnSites {
  sites: SiteLink[];
  /** Whether the account has ever opened an app. */
  opened_app: boolean;
}

export interface PersonAccess {
  account: Account;
  /** The name that apps show; may be empty. */
  display: string;
  /** The ids of the private sites that the account may open. */
  sites: string[];
  /** Whether LDAP groups that the node has not seen yet may open further sites. */
  groups_unknown: boolean;
}

/** RFC 9457. */
export interface Problem {
  /** urn:cloudy:problem: followed by a stable code. */
  type: string;
  title: string;
  status: number;
  /** What happened and what to do. */
  detail?: string;
  detail_said?: Said;
  errors?: Fault[];
  report?: KeyReport;
  /** Why a login could not be checked. */
  reason?: string;
  /** What to do about that. */
  remedy?: string;
  /** Identifies a login that needs a second factor. */
  ticket?: string;
  /** The accepted kinds of second factor. */
  kinds?: ('code' | 'passkey')[];
}

export interface PublishedPort {
  address: string;
  port: number;
  container_port: number;
  protocol: 'tcp' | 'udp' | 'sctp';
}

export interface Quota {
  memory: number;
  millicpus: number;
  disk: number;
}

export interface RecoveryCode {
  /** It is shown this once. */
  code: string;
}

export interface RecoveryCodeState {
  /** None if the caller has no code. */
  created?: string;
}

export interface Refusal {
  key: string;
  file?: string;
  line?: number;
  reason: string;
  reason_said?: Said;
  remedy: string;
  remedy_said?: Said;
  /** The exceptions that would allow it; empty if none can. */
  exceptions: string[];
}

export interface Refusals {
  allowed: boolean;
  refusals: Refusal[];
  /** The policy exceptions that an admin can grant together. */
  asks: StackAsk[];
  /** Those that the files refer to. */
  variables: StackVariable[];
  /** How the stack will differ from its files, one sentence each. */
  notes: string[];
  notes_said?: SaidValue[];
  /** Why it could not be private, if so. */
  not_private?: string;
  not_private_said?: Said;
  /** Whether it has a web port, for which a private stack needs the reverse proxy. */
  has_site: boolean;
  /** The files that were changed both in the request and on the node. */
  conflicts: string[];
}

export interface RefusedPlugin {
  file: string;
  reason: string;
  reason_said?: Said;
}

export interface Reloaded {
  /** Settings that are written but have no effect, and why. */
  notes: string[];
  /** Why modules keep their previous settings, by id. */
  refused: Record<string, string>;
  /** The changed keys that only a restart applies. */
  restart_needed: string[];
  /** Those of them, or their sections, that take rights away. */
  withdrawn_rights: string[];
  /** Whether the agent now restarts by itself, to end those rights or to close its setup page. */
  restarts: boolean;
  /** Why the agent would not start with these files. */
  errors: string[];
}

export interface RemainingNode {
  node: string;
  /** When it gets the new gossip key. */
  follows: 'now' | 'on-return' | 'never';
  /** Whether it lists the same revokers; if not, it may refuse their votes. */
  same_revokers: boolean;
  /** When this node first heard of it. */
  since?: string;
}

export interface RevocationPlan {
  node: string;
  key_fingerprint: string;
  /** Whether the key is revoked already. */
  revoked: boolean;
  /** All other nodes that this one knows. */
  others: RemainingNode[];
}

export interface RevocationStatus {
  revoked: RevokedKey[];
  /** Votes that have not reached the quorum. */
  pending: OpenVote[];
  /** How many revokers must agree. */
  quorum: number;
  /** Revoked nodes that may still have the gossip key. */
  exposed_to: string[];
  /** Nodes that were sent the new gossip key, and have not been seen using it. */
  waiting_for: string[];
}

export interface RevokedKey {
  /** Empty if this node never knew the key by a name. */
  node: string;
  key_fingerprint: string;
}

/** A message as a code and values, for translation. */
export interface Said {
  /** The message code; it stays the same when the text is reworded. */
  code: string;
  /** The values for the message's placeholders, in order. */
  values: SaidValue[];
}

export interface SaidValue {
  text: string;
  said?: Said;
}

export interface SeenByOthers {
  /** Uptime as a percentage of the observed time. */
  percent?: number;
  until: string;
  /** Periods without a change; each ends where the next begins. */
  runs: SeenRun[];
}

export interface SeenRun {
  from: string;
  state: 'seen' | 'unseen' | 'unknown';
}

export interface Service {
  node: string;
  id: string;
  type: string;
  name: string;
  description: string;
  endpoints: ServiceEndpoint[];
  attributes: Record<string, string>;
  health: Health;
  /** Of the key that signs it; absent for a legacy node's. */
  key_fingerprint?: string;
  trust: 'own' | 'verified' | 'pinned' | 'unverified';
  hidden: boolean;
  /** Whether an endpoint names another address than the node's own. */
  elsewhere: boolean;
  witnesses?: Witnesses;
  sequence: number;
  /** The age of its last health report. */
  age_seconds: number;
  /** The estimated round trip in milliseconds, where it is known. */
  rtt_ms?: number;
  /** Where a browser finds it by name, if it can look up the names of this node's reverse proxy; for one of this node only. */
  by_name?: string;
  seen_by_others?: SeenByOthers;
  /** The reasons for its state; only when one service is requested. */
  reasons?: string[];
  reasons_said?: SaidValue[];
}

export interface ServiceEndpoint {
  /** The full URL; ignored in requests. */
  url: string;
  /** http, https, tcp, udp, dns or another URI scheme. */
  scheme: string;
  /** Empty in a request for the node's own address. */
  host: string;
  port: number;
  path: string;
}

export interface Services {
  /** How many match, whatever the limit. */
  total: number;
  /** The member from which round-trip times are estimated. */
  near: string;
  /** How many there are by state, listed or not. */
  health: { ok: number; failing: number; unknown: number };
  /** Why more may match, in a community too large for one catalogue. */
  incomplete?: string;
  incomplete_said?: Said;
  services: Service[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface Session {
  login: string;
  role: 'guest' | 'tenant' | 'viewer' | 'operator' | 'admin';
  means: 'socket' | 'local' | 'ldap' | 'ldap-offline' | 'token';
  /** An address, or socket. */
  from: string;
  opened: string;
  used: string;
}

export interface Sessions {
  /** The oldest first. */
  sessions: Session[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface SiteLink {
  title: string;
  url: string;
  /** Where the calling device opens it without DNS and a certificate. */
  direct?: string;
  /** Whether the app has accounts of its own, and does not take those of the node. */
  own_account: boolean;
  /** Whether the app takes the node's accounts, which it does only at its HTTPS name. */
  single_sign_on: boolean;
  /** A `data:` URL. */
  icon?: string;
}

export interface Space {
  /** The disk with the node's state comes first. */
  disks: SpaceDisk[];
  uses: SpaceUse[];
}

export interface SpaceDisk {
  /** Where it is mounted. */
  folder: string;
  size: number;
  free: number;
  /** Whether files have owners there, which the data of apps need. */
  for_apps: boolean;
}

export interface SpaceUse {
  /** backups, or the id of a module. */
  by: string;
  /** Counts only what the agent can read, and at most half a million files. */
  bytes: number;
}

export interface Stack {
  /** The stack's name. */
  name: string;
  /** Whether this node manages it; false if it was created outside Cloudy and not adopted. */
  managed: boolean;
  desired: 'up' | 'down';
  state: 'ok' | 'starting' | 'saving' | 'failing' | 'stopped' | 'down' | 'unknown';
  /** Whether its first start failed, so that it has never run. */
  install_failed: boolean;
  /** The version that was applied last; 0 for none. */
  version: number;
  /** Whether its files are not those that were applied. */
  changed: boolean;
  /** Whether it runs on all nodes of the Swarm that this one manages. */
  swarm: boolean;
  /** Where its files are. */
  folder?: string;
  /** Why the last change did not succeed; of one in a Swarm also what does not run now, and why. */
  problem?: string;
  problem_said?: Said;
  services: StackService[];
  app?: StackApp;
}

/** The app that a stack was installed as. */
export interface StackApp {
  /** Where the app came from. */
  catalogue: string;
  id: string;
  /** What is installed. */
  version: string;
  /** The version in its catalogue; only if it differs. */
  newest?: string;
  /** Fields that the newest needs a value for, since the stack has none that fits; only beside newest. */
  lacking?: string[];
  /** Files that were changed by hand and an update would replace; only beside newest. */
  edited?: string[];
}

export interface StackAsk {
  exception: string;
  /** What the stack could do then. */
  allows: string;
}

export interface StackContainer {
  /** The node of a Swarm that it is on; empty while it is on none. */
  node?: string;
  id: string;
  name: string;
  image: string;
  state:
    | 'created'
    | 'running'
    | 'paused'
    | 'restarting'
    | 'removing'
    | 'exited'
    | 'dead'
    | 'unknown';
  status: string;
  health: 'none' | 'starting' | 'healthy' | 'unhealthy';
}

export interface StackFile {
  path: string;
  /** Absent for secrets and binary files. */
  text?: string;
}

export interface StackFiles {
  files: StackFile[];
}

export interface StackPortEntry {
  /** The node's, such as 2222 or 5353/udp; host for a container on the host's network. */
  port: string;
  service: string;
  container_port: string;
  /** The network reaches it if open (a public stack), exception (an admin's) or exposed (neither). It does not if closed (a private stack) or loopback (by its files). */
  state: 'open' | 'closed' | 'loopback' | 'exception' | 'exposed';
}

export interface StackPortList {
  /** Whether any of its sites asks for a login. */
  restricted: boolean;
  /** Whether its containers have yet to be recreated with the ports that they should have. */
  pending: boolean;
  ports: StackPortEntry[];
}

export interface StackService {
  name: string;
  state: 'ok' | 'starting' | 'done' | 'failing' | 'absent';
  containers: StackContainer[];
}

export interface StackVariable {
  name: string;
  /** Whether it is set, has a default in the file, is a generated password, or must be set. */
  state: 'given' | 'standard' | 'made' | 'missing';
  default: string;
  /** Its description in the file; usually empty. */
  purpose: string;
}

export interface StackVersion {
  version: number;
  at: string;
  by: string;
  hash: string;
  /** applied, or why it was not; empty while there is no outcome. */
  outcome: string;
}

export interface StackVersions {
  /** The oldest first. */
  versions: StackVersion[];
}

export interface Stacks {
  stacks: Stack[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface TenantStatus {
  login: string;
  /** The prefix of their stack names. */
  prefix: string;
  quota: Quota;
  /** Bytes that their containers may use together. */
  memory_used: number;
  /** Bytes. */
  disk_used: number;
  /** Bytes of the images that were pulled for them. */
  images_used: number;
  /** Bytes. */
  image_limit: number;
  /** Bytes. */
  backup_limit: number;
  /** Whether their account is removed or locked. */
  orphaned: boolean;
  suspended: boolean;
  /** The day on which hosting ends. */
  until?: string;
  /** A message from the owner. */
  note: string;
  stacks: string[];
}

export interface Token {
  owner: string;
  name: string;
  role: 'guest' | 'tenant' | 'viewer' | 'operator' | 'admin';
  created: string;
  expires: string;
  expired: boolean;
  /** When it was last used, to the minute; absent if never. */
  used?: string;
}

export interface Tokens {
  tokens: Token[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface Trial {
  /** Other nodes that run it without problems, or did until they updated. */
  well: number;
  /** Those of them that have run it for a week or more. */
  week: number;
  /** Other nodes that rolled back, or where it fails. */
  failed: number;
}

export interface TriedAlert {
  to: string;
  /** Whether a server accepted it. A mail server may still fail to deliver it. */
  sent: boolean;
  /** Why it was not sent. */
  reason?: string;
  reason_said?: Said;
  /** The page on which to correct that. */
  link?: string;
  /** The server that accepted it, and its response. */
  answer?: string;
  /** The code in the message, for confirming delivery. */
  code: string;
}

export interface TriedAlerts {
  alerts: TriedAlert[];
}

export interface Unshared {
  id: string;
  type: string;
  name: string;
}

export interface UpdateList {
  cloudy: CloudyUpdates;
  apps: AppUpdates[];
}

export interface UsbDisk {
  name: string;
  /** Where it is mounted. */
  folder: string;
  /** Total size in bytes. */
  size: number;
  /** Bytes of it that are free. */
  free: number;
}

export interface UsbDisks {
  disks: UsbDisk[];
}

export interface User {
  name: string;
  role: 'guest' | 'tenant' | 'viewer' | 'operator' | 'admin';
  locked: boolean;
  created: string;
}

export interface UserInvitation {
  id: string;
  role: 'guest' | 'tenant' | 'viewer' | 'operator' | 'admin';
  login?: string;
  created: string;
  expires: string;
}

export interface UserInvitations {
  /** Those that nobody has used yet. */
  invitations: UserInvitation[];
}

export interface UserInvited {
  id: string;
  role: 'guest' | 'tenant' | 'viewer' | 'operator' | 'admin';
  login?: string;
  created: string;
  expires: string;
  /** The invitation code. It is shown only once. */
  code: string;
}

export interface UserProfile {
  login: string;
  /** Their full name; comes from outside, so escape it. May be empty. */
  display: string;
  /** As it was typed, and not verified. May be empty. */
  mail: string;
  /** That of their LDAP entry, which is used while `mail` is empty. */
  ldap_mail: string;
}

export interface UserRemoved {
  name: string;
  /** What they leave behind as a tenant. */
  hosting?: string;
  hosting_said?: Said;
}

export interface Users {
  users: User[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface Volume {
  name: string;
  driver: string;
  labels: Record<string, string>;
  options: Record<string, string>;
}

export interface Volumes {
  volumes: Volume[];
  /** With a cursor: that of the next page, unless this is the last. */
  next_cursor?: string;
}

export interface Witnesses {
  reached_by: string[];
  not_reached_by: string[];
}
