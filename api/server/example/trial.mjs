// Runs the example and uses it in Chromium: login, call, webhooks, kick and ban. Needs a build of api/browser-test.
// usage: node trial.mjs express|spring|fastapi
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { createRequire } from 'node:module'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'

const { chromium } = createRequire(new URL('../../browser-test/target/npm/', import.meta.url))('playwright-core')
const example = spawn(fileURLToPath(new URL('run', import.meta.url)), [process.argv[2]], { stdio: ['ignore', 'pipe', 'inherit'], timeout: 900_000 })
const lines = createInterface(example.stdout).on('line', console.log)[Symbol.asyncIterator]()

async function printed(pattern) {
  for (let line; !(line = await lines.next()).done; ) if (pattern.test(line.value)) return pattern.exec(line.value)[1]
  assert.fail(`the example ended before it printed ${pattern}`)
}

let browser
try {
  const password = await printed(/Password: (.*)/)
  const url = new URL(await printed(/(?:^Open|Uvicorn running on) (\S*)/)).href
  const post = (path, body) => fetch(url + path, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) })
  const { session } = await (await post('login', { user: 'eve', password })).json()
  const refused = await Promise.all([post('login', { user: 'ada', password: 'x' }), post('token', {}), post('kick', { session, user: 'ada' }), post('webhook', {})])
  assert.deepEqual(refused.map(({ status }) => status), [403, 403, 403, 400])

  browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
    args: ['--disable-gpu', '--no-proxy-server', '--use-fake-device-for-media-stream=fps=5', '--use-fake-ui-for-media-stream'],
  })
  const pages = {}
  for (const user of ['ada', 'bob']) {
    const page = (pages[user] = await browser.newPage()).on('pageerror', assert.ifError)
    await page.goto(url)
    await page.getByLabel('User').fill(user)
    await page.getByLabel('Password').fill(password)
    await page.getByRole('button').click()
  }
  for (const page of Object.values(pages)) {
    await page.waitForFunction("document.querySelector('div video')?.videoWidth > 0 || document.querySelector('p').textContent")
    assert.equal(await page.textContent('p'), '')
  }
  assert.equal(await pages.ada.textContent('main div'), 'bob Kick')
  const kicked = pages.ada.waitForResponse('**/kick')
  await pages.ada.getByText('Kick').click()
  assert.deepEqual(await (await kicked).json(), { channel_id: 'lobby', client_id: 'bob', may_return: false })
  await pages.bob.getByLabel('User').waitFor()
  await pages.ada.getByText('Kick').waitFor({ state: 'detached' })
  await printed(/^bob left: DISCONNECTED-API/)
  await pages.bob.getByRole('button').click()
  await pages.bob.waitForFunction("document.querySelector('div video') || document.querySelector('p').textContent")
  assert.match(await pages.bob.textContent('p'), /REMOVED|BANNED/i)
  console.log('passed')
} finally {
  await browser?.close()
  example.kill()
}
