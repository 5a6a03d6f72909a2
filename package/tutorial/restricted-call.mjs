// A call between Chromium and Firefox behind a firewall. It changes the firewall and /etc/hosts of the namespaces that package/tutorial/run creates.

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { passed, run, until } from '../helm/test/support.mjs';
import { join, playwright } from './machines.mjs';

const SERVER = '203.0.113.1';
const MAX_PAUSE_MILLIS = 2000;

/** Both browsers verify certificates as usual, against `root`. */
async function launch(root, proxy) {
  const home = mkdtempSync('/run/browsers-');
  writeFileSync(`${home}/root.pem`, root);
  const store = `${home}/.pki/nssdb`;
  mkdirSync(store, { recursive: true });
  await run(`certutil -d sql:${store} -N --empty-password`);
  await run(`certutil -d sql:${store} -A -n pebble -t C,, -i ${home}/root.pem`);
  // Firefox needs the store in its profile, which Playwright creates.
  writeFileSync(`${home}/firefox`, `#!/bin/sh
    for word; do [ "$last" != --profile ] || cp ${store}/*.db "$word"; last=$word; done
    exec ${process.env.FIREFOX || '/usr/bin/firefox-esr'} "$@"`, { mode: 0o755 });
  // Keeps the browsers' own background requests away from the proxy.
  const pac = proxy && `data:application/x-ns-proxy-autoconfig;base64,${btoa(`function FindProxyForURL(url, host) {
    return dnsDomainIs(host, '.example.com') || host == '${SERVER}' ? 'PROXY ${proxy.host}:${proxy.port}' : 'DIRECT'; }`)}`;
  const env = { ...process.env, HOME: home };
  return {
    Chromium: await playwright.chromium.launch({
      env,
      executablePath: process.env.CHROMIUM || '/usr/bin/chromium',
      args: ['--disable-gpu', '--use-fake-device-for-media-stream=fps=10', '--use-fake-ui-for-media-stream',
        proxy ? `--proxy-pac-url=${pac}` : '--no-proxy-server'],
    }),
    Firefox: await playwright.firefox.launch({
      env,
      channel: 'moz-firefox',
      executablePath: `${home}/firefox`,
      firefoxUserPrefs: {
        'media.navigator.streams.fake': true, 'media.navigator.permission.disabled': true, 'media.autoplay.default': 0,
        'network.proxy.type': proxy ? 2 : 0, 'network.proxy.autoconfig_url': pac ?? '',
      },
    }),
  };
}

async function allowOnly({ host, port }) {
  for (const rule of ['-F OUTPUT', '-P OUTPUT DROP', '-A OUTPUT -d 127.0.0.0/8 -j ACCEPT', `-A OUTPUT -p tcp -d ${host} --dport ${port} -j ACCEPT`]) {
    await run(`iptables ${rule}`);
  }
}

/** The decoded audio samples and video frames, and the selected path. */
const received = (tab) => tab.evaluate(async () => {
  if (window.peers.length > 1) throw new Error('the call was disconnected');
  const stats = [...(await window.peers[0]?.getStats())?.values() ?? []];
  const sum = (field) => stats.filter(({ type }) => type === 'inbound-rtp').reduce((total, one) => total + (one[field] ?? 0), 0);
  const selected = stats.find(({ type }) => type === 'transport')?.selectedCandidatePairId;
  const pair = stats.find((one) => one.selected || one.id === selected);
  const local = stats.find(({ id }) => id === pair?.localCandidateId);
  return { audio: sum('totalSamplesReceived') - sum('concealedSamples'), video: sum('framesDecoded'), path: `${local?.relayProtocol} ${local?.id}` };
});

/** The longest time without new audio or video until `isOver`, measured every 500 ms. */
async function longestPause(tab, isOver) {
  let [last, lastMillis, longest] = [await received(tab), Date.now(), 0];
  await until('media after the renewal', async () => {
    const now = await received(tab);
    assert.equal(now.path, last.path);
    longest = Math.max(longest, Date.now() - lastMillis);
    if (now.audio <= last.audio || now.video <= last.video) return false;
    [last, lastMillis] = [now, Date.now()];
    return isOver();
  });
  return longest;
}

/** Allows only TCP 443, or only the proxy, and expects audio and video in both directions before, during and after `renew`. */
export async function restrictedCall(link, root, proxy, renew) {
  const network = proxy ? 'only through the proxy' : 'with only TCP 443';
  // Clients of a proxy often cannot resolve public names.
  writeFileSync('/run/hosts', `127.0.0.1 localhost\n${proxy ? '' : `${SERVER} ${new URL(link).host}\n`}`);
  await allowOnly(proxy ?? { host: SERVER, port: 443 });
  const browsers = await launch(root, proxy);
  // Unlike Playwright's proxy option, this only answers the browser's prompt, as a user does.
  const options = { viewport: { width: 480, height: 480 }, httpCredentials: proxy && { username: proxy.username, password: proxy.password } };
  const tabs = [];
  for (const [name, browser] of Object.entries(browsers)) tabs.push([name, await join(await browser.newPage(options), link)]);
  for (const [name, tab] of tabs) {
    await until(`media in ${name}`, () => received(tab).then(({ audio, video }) => audio > 5 * 48_000 && video > 20))
      .catch(async (error) => assert.fail(`${error.message}\nThe page says: ${await tab.innerText('body')}`));
    assert.match((await received(tab)).path, /^tls /);
    passed(`${name} decodes audio and video ${network}`);
  }

  let renewedMillis = Infinity;
  await Promise.all([renew().then(() => { renewedMillis = Date.now(); }), ...tabs.map(async ([name, tab]) => {
    const pause = await longestPause(tab, () => Date.now() > renewedMillis + MAX_PAUSE_MILLIS);
    assert(pause < MAX_PAUSE_MILLIS, `${name} had no media for ${pause} ms`);
    passed(`${name} keeps its path during a renewal, with new audio and video at least every ${pause} ms`);
  })]);

  const uninvited = await join(await browsers.Chromium.newPage(options), `${new URL(link).origin}/call/?channel=lobby`);
  await uninvited.waitForFunction(() => document.body.textContent.includes('INVITATION-'));
  passed('a client without a token is refused');
  for (const browser of Object.values(browsers)) await browser.close();
}
