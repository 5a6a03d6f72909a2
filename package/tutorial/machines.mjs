// What the trials do with the machines: run commands on them, and join their call page.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { promisify } from 'node:util';
import { ROOT } from '../helm/test/support.mjs';

const BLOCK_TIMEOUT_MILLIS = 600_000;

export const playwright = createRequire(`${ROOT}/api/browser-test/target/npm/`)('playwright-core');

export async function on(machine, commands) {
  // `set -e` ignores a failure on the left of `&&`.
  const script = `exec 2>&1 </dev/null\n${commands.replaceAll('&&', ';')}`;
  const result = await promisify(execFile)(`${ROOT}/package/tutorial/run`, ['inside-on', machine, 'bash', '-eo', 'pipefail', '-c', script],
    { timeout: BLOCK_TIMEOUT_MILLIS }).catch((error) => error);
  appendFileSync(`${ROOT}/target/tutorial-test/run/commands.log`, `===== ${machine}\n${commands}\n-----\n${result.stdout}\n`);
  assert(!(result instanceof Error), `failed on ${machine}:\n${commands}\n${result.stdout}${result.stderr}`);
  return result.stdout;
}

export async function join(tab, link) {
  await tab.addInitScript(() => {
    window.peers = [];
    window.RTCPeerConnection = class extends RTCPeerConnection {
      // The SDK also creates a peer connection that it never connects.
      setRemoteDescription(description) {
        if (!window.peers.includes(this)) window.peers.push(this);
        return super.setRemoteDescription(description);
      }
    };
  });
  await tab.goto(link);
  await tab.click('#join');
  return tab;
}
