import { randomUUID } from 'node:crypto'
import express from 'express'
import { StarlingApi, TokenSigner, WebhookError, WebhookVerifier } from 'starling-server'

const { PORT, PASSWORD, SIGNALING_URL, API_URLS, API_TOKEN, INVITATION_SECRET, WEBHOOK_SECRET } = process.env
const CHANNEL = 'lobby'
const HOST = 'ada'
const api = new StarlingApi({ urls: API_URLS.split(','), token: API_TOKEN })
const tokens = new TokenSigner(INVITATION_SECRET, { strict: true })
const webhooks = new WebhookVerifier(WEBHOOK_SECRET)

// Stands in for your accounts and login sessions.
const sessions = new Map([HOST, 'bob', 'eve'].map((user) => [user, randomUUID()]))
const userOf = ({ body }) => [...sessions.keys()].find((user) => sessions.get(user) === body?.session)

const app = express()
app.get('/', (request, response) => response.sendFile('index.html', { root: '..' }))

// This comes before express.json(), because the signature covers the raw bytes.
app.post('/webhook', express.raw({ type: '*/*', limit: '2mb' }), (request, response) => {
  const event = webhooks.event(request.body, request.headers)
  if (event.type === 'connection.created') console.log(`${event.client_id} joined`)
  if (event.type === 'connection.destroyed') console.log(`${event.client_id} left: ${event.data.reason}`)
  response.end()
})

app.use(express.json())

// All users share one password, so any of them can log in as the host. Replace this with your own login.
app.post('/login', (request, response) => {
  const { user, password } = request.body ?? {}
  if (!sessions.has(user) || !password || password !== PASSWORD) return response.status(403).send('Wrong user or password')
  response.json({ session: sessions.get(user), host: user === HOST, url: SIGNALING_URL, channel: CHANNEL })
})

app.post('/token', (request, response) => {
  const user = userOf(request)
  if (!user) return response.status(403).send('Log in first')
  response.json({ token: tokens.sign({ channel_id: CHANNEL, sub: user, name: user }, 300) })
})

app.post('/kick', async (request, response) => {
  if (userOf(request) !== HOST) return response.status(403).send('Only the host can kick')
  // Without may_return: false, the user could fetch a new token and join again. The ban lasts until the session ends.
  response.json(await api.removeClient({ channel_id: CHANNEL, client_id: request.body.user, may_return: false }))
})

app.use((error, request, response, next) => {
  response.status(error instanceof WebhookError ? 400 : (error.status ?? 502)).type('text').send(error.message)
})

app.listen(PORT, '127.0.0.1').on('listening', () => console.log(`Open http://127.0.0.1:${PORT}/`))
