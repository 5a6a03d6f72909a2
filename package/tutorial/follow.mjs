// Follows docs/tutorial.md as a reader does: runs each `sh` block on the machines that it names, expects the lines of a following `text` block in
// the output, and opens each invitation link. With the arguments LINK [SECONDS], it only makes a call.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { passed, ROOT, until } from '../helm/test/support.mjs';
import { join as joinIn, on, playwright } from './machines.mjs';

const SERVERS = ['sfu1', 'sfu2', 'sfu3'];

const browser = await playwright.chromium.launch({
  executablePath: process.env.CHROMIUM || '/usr/bin/chromium',
  args: ['--disable-gpu', '--use-fake-device-for-media-stream=fps=2', '--use-fake-ui-for-media-stream', '--no-proxy-server', '--ignore-certificate-errors',
    `--host-resolver-rules=${SERVERS.map((name, index) => `MAP ${name}.example.com 203.0.113.${index + 1}`)},MAP * ~NOTFOUND`],
});

const join = async (link) => joinIn(await browser.newPage({ viewport: { width: 480, height: 480 }, reducedMotion: 'reduce' }), link);

/** Waits for new video frames. The page reconnects by itself, so a second peer connection means that the call was cut. */
async function expectVideo(tabs) {
  for (const tab of tabs) {
    const frames = () => tab.evaluate(async () => {
      if (window.peers.length > 1) throw new Error('the call was disconnected');
      return [...(await window.peers[0]?.getStats())?.values() ?? []].reduce((sum, { framesDecoded = 0 }) => sum + framesDecoded, 0);
    });
    const before = await frames();
    await until('video', async () => await frames() > before + 2)
      .catch(async (error) => assert.fail(`${error.message}\nThe page says: ${await tab.innerText('body')}`));
  }
}

async function call(link) {
  const tabs = [await join(link), await join(link)];
  await expectVideo(tabs);
  passed(`two tabs see each other on ${new URL(link).host}`);
  return tabs;
}

async function expectRefusal(origin) {
  const tab = await join(`${origin}/call/?channel=lobby`);
  await tab.waitForFunction(() => document.body.textContent.includes('INVITATION-'));
  await tab.close();
  passed('a client without a token is refused');
}

async function followTutorial() {
  let tabs = [];
  let output = '';
  for (const section of readFileSync(`${ROOT}/docs/tutorial.md`, 'utf8').split(/^## (?=\d)/m).slice(1)) {
    if (!section.includes('```sh')) continue; // the example application has a trial of its own
    for (const [, language, block] of section.matchAll(/^```(sh|text)\n(.*?)\n```$/gms)) {
      if (language === 'text') {
        for (const line of block.split('\n')) assert(output.replace(/ +/g, ' ').includes(line.replace(/ +/g, ' ')), `expected "${line}" in:\n${output}`);
        continue;
      }
      assert.match(block, /^# on /);
      for (const machine of block.match(/^# on (.*)/)[1].split(', ')) output = await on(machine, block);
      const link = output.match(/https:\S+#token=\S+/)?.[0];
      if (link) {
        await expectRefusal(new URL(link).origin);
        tabs = await call(link);
      }
    }
    if (/close both tabs/i.test(section)) await Promise.all(tabs.splice(0).map((tab) => tab.close()));
    passed(`${section.split('\n')[0]} (after ${Math.round(process.uptime())} s)`);
  }
  for (const server of SERVERS) {
    assert.match(await on(server, 'cat /proc/$(cat /run/starling/pid)/cmdline'), /api-9999/, `${server} runs the next version`);
    assert.match(await on(server, 'cat /proc/sys/net/ipv4/ip_local_reserved_ports'), /49010/);
  }
  assert.equal(tabs.length, 2);
  await expectVideo(tabs);
  passed('all nodes were upgraded, and the call was never disconnected');
}

const [link, seconds = 0] = process.argv.slice(2);
if (link) {
  const tabs = await call(link);
  for (const end = Date.now() + seconds * 1000; Date.now() < end;) await expectVideo(tabs);
  passed('the call was never disconnected');
} else {
  await followTutorial();
}
await browser.close();
