// What must be built before something is measured: checkouts of Starling, the load generators' engines.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The directory of a checkout's jars; throws if there is none. */
export function builtJars(root) {
  const lib = join(root, 'api/target/starling/lib');
  if (!existsSync(lib)) throw new Error(`${root} is not built (there: mvn -pl api -am package -DskipTests)`);
  return lib;
}

/** Commit and directory, with a warning where the sources are newer than what will run. */
export function describe(root) {
  const lib = builtJars(root);
  const run = (cmd, ...args) => { try { return execFileSync(cmd, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim(); } catch { return ''; } };
  const sources = ['core', 'media-actors', 'cluster', 'api'].map((m) => join(root, m, 'src/main'));
  const newer = run('find', ...sources, '-name', '*.java', '-newer', lib, '-print', '-quit');
  return `${run('git', '-c', 'safe.directory=*', '-C', root, 'log', '-1', '--format=%h %s')} (${root})${newer ? `\n  warning: ${newer} is newer than the build` : ''}`;
}

const HERE = fileURLToPath(new URL('.', import.meta.url));

/** An engine, built anew where one of its sources is newer; its path. */
export function buildEngine(name, source, libraries) {
  const engine = join(HERE, name), headers = readdirSync(HERE).filter((file) => file.endsWith('.h')), changed = (file) => statSync(join(HERE, file)).mtimeMs;
  if (existsSync(engine) && [source, ...headers].every((file) => changed(file) <= changed(name))) return engine;
  const r = spawnSync('cc', ['-O2', '-o', engine, join(HERE, source), ...libraries], { stdio: 'inherit' });
  if (r.status !== 0) throw new Error('apt-get install gcc libssl-dev libsrtp2-dev zlib1g-dev');
  return engine;
}

export const buildLoadClient = () => buildEngine('sfuload', 'sfuload.c', ['-lssl', '-lcrypto', '-lsrtp2', '-lz']);
