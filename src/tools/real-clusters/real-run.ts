/** Runs a job on real servers, in a sandbox of its own. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import type { Job, RealOutcome } from './sandbox/job.ts';
import { resetsCutLinks } from './sandbox/network.ts';
import type { System } from './systems.ts';

/** A user namespace lets anyone create the others. */
const UNSHARE_OPTIONS = [
  ...(process.getuid?.() === 0 ? [] : ['--map-root-user']),
  '--net',
  '--pid',
  '--mount-proc',
  '--kill-child',
];

/** Variables such as ETCD_NAME, JAVA_TOOL_OPTIONS and HTTP_PROXY must not reach the servers. */
const env = { PATH: `${process.env['PATH']}:/usr/sbin:/sbin` };

export function readVersion({ versionCommand: [program, ...args] }: System): string | null {
  const { status, stdout } = spawnSync(program!, args, { env, encoding: 'utf8' });
  return status === 0 ? (/\d+\.\d+\.\d+/.exec(stdout)?.[0] ?? null) : null;
}

/** Says what this machine lacks, or returns null if it can run the system. */
export function findMissingRequirement(system: System, jobs: readonly Job[] = []): string | null {
  if (process.platform !== 'linux') return 'Real clusters need Linux.';
  if (readVersion(system) === null) return `${system.title} is not installed. ${system.installation}`;
  if (spawnSync('ip', ['-V'], { env }).status !== 0) return '`ip` is not installed. Run `apt install iproute2`.';
  if (jobs.some(({ scenario }) => resetsCutLinks(scenario)) && spawnSync('nft', ['-v'], { env }).status !== 0)
    return 'cuts=reset needs `nft`. Run `apt install nftables`.';
  const { status, stderr, error } = spawnSync('unshare', [...UNSHARE_OPTIONS, 'ip', 'link', 'add', 'type', 'veth'], {
    env,
    encoding: 'utf8',
  });
  if (status === 0) return null;
  return `Cannot create a private network (${error?.message ?? stderr.trim()}). It needs util-linux, and either root or unprivileged user namespaces.`;
}

/** `log` is a file descriptor for the servers' output. */
export async function runOnRealCluster(job: Job, log: number | 'ignore' = 'ignore'): Promise<RealOutcome> {
  // A bundle on standard input needs no TypeScript loader, whose cache would outlive the sandbox.
  const entryPoints = [fileURLToPath(new URL('sandbox/main.ts', import.meta.url))];
  const { outputFiles } = await build({
    entryPoints,
    bundle: true,
    platform: 'node',
    write: false,
    define: { JOB: JSON.stringify(job) },
  });
  const sandbox = spawn('unshare', [...UNSHARE_OPTIONS, process.execPath, '-'], {
    env,
    // It ends when its channel to this process closes, so it needs no signal from the terminal.
    detached: true,
    stdio: ['pipe', log, 'pipe', 'ipc'],
  });
  let outcome: RealOutcome | undefined;
  sandbox.on('message', (message: RealOutcome) => (outcome = message));
  sandbox.stdin!.end(outputFiles[0]!.text);
  const [problem] = await Promise.all([text(sandbox.stderr!), once(sandbox, 'close')]);
  if (outcome === undefined) throw new Error(problem.trim() || 'The sandbox was killed.');
  return outcome;
}
