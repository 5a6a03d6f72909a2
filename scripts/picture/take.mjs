// Takes the pictures of scripts/pictures. Arguments: the directory of the npm packages, and that for the pictures.

import { createRequire } from 'node:module';
import { drawnCamera, PEOPLE } from './camera.mjs';

const [packages, output] = process.argv.slice(2);
const { chromium } = createRequire(`${packages}/`)('playwright-core');
const DESKTOP = { viewport: { width: 1200, height: 700 }, locale: 'en-GB' };
const PHONE = { viewport: { width: 360, height: 700 }, isMobile: true, hasTouch: true, locale: 'ja-JP' };

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM || '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--disable-component-update', '--allow-loopback-in-peer-connection',
    '--autoplay-policy=no-user-gesture-required'],
});

async function open(url, options, look) {
  const page = await (await browser.newContext(options)).newPage();
  page.setDefaultTimeout(60_000);
  if (look) {
    await page.addInitScript(drawnCamera, look);
  }
  await page.goto(url);
  return page;
}

async function join(name, node, options) {
  const page = await open(`http://127.0.0.${node}:5000/call/?channel=standup`, options, PEOPLE[name]);
  await page.fill('#name', name);
  await page.click('#join');
  await page.waitForSelector('body[data-state=connected]');
  return page;
}

async function write(page, text) {
  await page.click('#chat-button');
  await page.fill('#say-text', text);
  await page.press('#say-text', 'Enter');
  await page.click('#chat-button');
}

async function take(page, name) {
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement.blur());
  await page.screenshot({ path: `${output}/${name}.jpg`, quality: 88 });
  console.log(`${output}/${name}.jpg`);
}

/** Everybody sharp, and no words above them. */
const settled = (page) => page.waitForFunction(() => [...document.querySelectorAll('.tile video')].filter((video) => video.videoWidth >= Math.min(640, video.clientWidth / 1.2)).length === 4
  && document.querySelector('[data-speaking]') && !document.getElementById('toast').textContent);

try {
  const ada = await join('Ada', 1, { ...DESKTOP, colorScheme: 'dark' });
  const kenji = await join('Kenji', 2, PHONE);
  const amara = await join('Amara', 2, PHONE);
  const tomas = await join('Tomas', 3, PHONE);
  await amara.click('#audio');
  await write(tomas, 'Node 2 is upgraded. Did anybody notice?');
  await write(amara, 'Not here.');
  await ada.click('#chat-button');
  await settled(ada);
  await take(ada, 'call');
  await settled(kenji);
  await take(kenji, 'call-phone');

  const operator = await open('http://127.0.0.1:3000/cluster/', DESKTOP);
  await operator.waitForSelector('#relay td:has-text("kbit/s")');
  await take(operator, 'cluster');
  await operator.click('#channels a');
  await operator.waitForSelector('#people svg');
  await take(operator, 'channel');
} finally {
  await browser.close();
}
