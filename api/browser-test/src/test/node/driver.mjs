// Drives browsers for the JUnit tests: one JSON command per line on stdin, one JSON answer per line on stdout.
// Ends, and with it every browser, when stdin closes.

import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import readline from 'node:readline';
import * as channels from '../resources/page/channels.mjs';

// Packages are installed under target/, not beside this file.
const load = createRequire(`${process.argv[2]}/`);
const { chromium, firefox } = load('playwright-core');

// For each page Chromium makes two more, for what pops up below an address bar, which take more processor time to begin than the page itself.
const POP_UPS = 'WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup';
// Each page has a context of its own, so the renderer that is started ahead for that context's next page is never used.
const SPARE = 'SpareRendererForSitePerProcess';
// Chromium takes the last of several lists, so this one has Playwright's own, too.
const { chromiumSwitches } = load(`${dirname(load.resolve('playwright-core'))}/lib/server/chromium/chromiumSwitches.js`);
const DISABLED_FEATURES = `${chromiumSwitches().find((one) => one.startsWith('--disable-features='))},${POP_UPS},${SPARE}`;

const CHROMIUM_ARGUMENTS = [
  DISABLED_FEATURES,
  '--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
  '--disable-component-update', '--disable-sync', '--use-fake-device-for-media-stream', '--use-fake-ui-for-media-stream',
  '--autoplay-policy=no-user-gesture-required',
];

// Debian's own Firefox, spoken to by WebDriver BiDi.
const FIREFOX_PREFERENCES = {
  'media.navigator.streams.fake': true,
  'media.navigator.permission.disabled': true,
  'media.autoplay.default': 0,
  'media.peerconnection.ice.loopback': true,
  // Pages of a test network come without TLS.
  'media.devices.insecure.enabled': true,
  'media.getusermedia.insecure.enabled': true,
};

// Firefox has no such argument: it goes straight to loopback addresses for pages that may always use the microphone.
const LOOPBACK = '--allow-loopback-in-peer-connection';

// Nor this one: windows on $DISPLAY, so that there is a screen to capture.
const HEADED = '--headed';

function firefoxOptions(args) {
  const permitted = args.includes(LOOPBACK) && { 'permissions.default.microphone': 1 };
  return {
    firefoxUserPrefs: { ...FIREFOX_PREFERENCES, ...permitted },
    headless: !args.includes(HEADED),
    args: args.filter((one) => one !== LOOPBACK && one !== HEADED),
  };
}

// Only for what hangs: a node that has just started can need half a minute for its first page on a busy machine.
const TIMEOUT_MILLISECONDS = 120_000;

const browsers = new Map();
const pages = new Map();

function write(answer) {
  process.stdout.write(`${JSON.stringify(answer)}\n`);
}

function page(name) {
  const found = pages.get(name);
  if (!found) {
    throw new Error(`no page ${name}`);
  }
  return found;
}

const commands = {
  async launch({ browser, kind, executable, args }) {
    const [type, specific] = kind === 'firefox'
      ? [firefox, { channel: 'moz-firefox', ...firefoxOptions(args) }]
      : [chromium, { args: [...CHROMIUM_ARGUMENTS, ...args] }];
    const server = await type.launchServer({
      executablePath: executable, headless: true, handleSIGINT: false, handleSIGTERM: false, timeout: TIMEOUT_MILLISECONDS, ...specific,
    });
    browsers.set(browser, { server, client: await type.connect(server.wsEndpoint()) });
    return { pid: server.process().pid, version: browsers.get(browser).client.version() };
  },

  // Kills, since a stopped browser answers no request.
  async quit({ browser }) {
    const { server } = browsers.get(browser);
    browsers.delete(browser);
    await server.kill();
  },

  // Signals the browser and all its processes: they are one process group.
  async signal({ browser, signal }) {
    process.kill(-browsers.get(browser).server.process().pid, signal);
  },

  async open({ browser, page: name, url, width, height }) {
    const context = await browsers.get(browser).client.newContext({ viewport: { width, height } });
    const opened = await context.newPage();
    opened.setDefaultTimeout(TIMEOUT_MILLISECONDS);
    const console_ = [];
    opened.on('console', (message) => console_.push(`${message.type()}: ${message.text()}`));
    opened.on('pageerror', (error) => console_.push(`error: ${error.stack}`));
    opened.starlingConsole = console_;
    pages.set(name, opened);
    await opened.goto(url);
  },

  async visitLosing({ page: name, url, losing, times }) {
    await page(name).route(losing, (request) => request.abort(), { times });
    await Promise.all([page(name).waitForResponse(losing), page(name).goto(url, { waitUntil: 'commit' })]);
  },

  async reload({ page: name }) {
    await page(name).reload();
  },

  // Once more does no harm.
  async close({ page: name }) {
    const closed = pages.get(name);
    pages.delete(name);
    await closed?.context().close();
  },

  // Unlike close, this runs the page's pagehide handlers.
  async closeTab({ page: name }) {
    await page(name).close({ runBeforeUnload: true });
  },

  async call({ page: name, script, argument }) {
    return page(name).evaluate(([s, a]) => (0, eval)(s)(a), [script, argument]);
  },

  /** Calls what a page has in channels.mjs, but with a library's RTCPeerConnection. */
  async library({ name, method, argument }) {
    globalThis.RTCPeerConnection = load(name).RTCPeerConnection;
    return channels[method](argument);
  },

  /** Calls a method of the client matrix's native engine. */
  async native({ method, argument }) {
    return (await import('./native.mjs')).clients[method](argument);
  },

  async fill({ page: name, selector, text }) {
    await page(name).fill(selector, text);
  },

  async click({ page: name, selector }) {
    await page(name).click(selector);
  },

  async press({ page: name, keys }) {
    await page(name).keyboard.press(keys);
  },

  async type({ page: name, text }) {
    await page(name).keyboard.type(text);
  },

  async emulate({ page: name, width, height, dark }) {
    await page(name).setViewportSize({ width, height });
    await page(name).emulateMedia({ colorScheme: dark ? 'dark' : 'light' });
  },

  /** What axe finds against WCAG and its own good practice, a line each. */
  async axe({ page: name }) {
    await page(name).evaluate(load('axe-core').source);
    const { violations } = await page(name).evaluate(() => globalThis.axe.run({ preload: false, resultTypes: ['violations'] }));
    return violations.flatMap(({ impact, id, nodes }) => nodes.map((node) => `${impact} ${id} ${node.target}: ${node.failureSummary}`));
  },

  async screenshot({ page: name, path }) {
    await page(name).screenshot({ path });
  },

  async console({ page: name }) {
    return page(name).starlingConsole;
  },
};

const lines = readline.createInterface({ input: process.stdin });
lines.on('line', async (line) => {
  const { id, command, ...parameters } = JSON.parse(line);
  try {
    write({ id, value: (await commands[command](parameters)) ?? null });
  } catch (error) {
    const printed = pages.get(parameters.page)?.starlingConsole.slice(-10) ?? [];
    write({ id, error: [error.message, ...printed.map((line) => `console ${line}`)].join('\n') });
  }
});
lines.on('close', async () => {
  for (const { server } of browsers.values()) {
    try {
      process.kill(-server.process().pid, 'SIGKILL');
    } catch {
      // It has ended already.
    }
  }
  process.exit(0);
});
