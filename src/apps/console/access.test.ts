import assert from 'node:assert/strict'
import { beforeEach, test } from 'node:test'
import { type Admission, PageAccess } from './access.ts'

const PORT = 4180
const host = `127.0.0.1:${PORT}`
let access: PageAccess

const get = (url: string, headers: Record<string, string> = {}, method = 'GET') =>
  access.admit({ url, method, headers: { host, ...headers } }, PORT)
const kindOf = ({ kind }: Admission) => kind

/** Uses the token. Returns the page's folder and cookie. */
function login() {
  const admission = get(access.query)
  assert.ok(admission.kind === 'login')
  assert.match(admission.cookie, /; HttpOnly; SameSite=Lax$/)
  return { folder: admission.location, cookie: admission.cookie.split(';')[0]! }
}

beforeEach(() => {
  access = new PageAccess(() => {})
})

test('the token works once, and the cookie after it', () => {
  const { query } = access
  const { folder, cookie } = login()
  assert.equal(kindOf(get(query)), 'refused')
  assert.notEqual(access.query, query)
  assert.deepEqual(get(`${folder}events?x=1`, { cookie }), { kind: 'page', file: 'events' })
})

test('nobody gets in without the cookie, with another one, or outside of the folder', () => {
  const { folder, cookie } = login()
  const attempts = [get(folder), get(folder, { cookie: `${cookie}0` }), get('/events', { cookie }), get('/?token=')]
  assert.deepEqual(attempts.map(kindOf), ['refused', 'refused', 'refused', 'refused'])
})

test('a target that is no URL is refused', () => assert.equal(kindOf(get('//')), 'refused'))

test('another host name and other sites are refused, whatever they know', () => {
  const { folder, cookie } = login()
  const refused = [
    get(folder, { cookie, host: `example.com:${PORT}` }),
    get(folder, { cookie, host: '127.0.0.1:1' }),
    get(folder, { cookie, origin: 'http://example.com' }),
    get(folder, { cookie, origin: 'null' }),
    get(`${folder}try`, { cookie }, 'POST'),
  ]
  assert.deepEqual(new Set(refused.map(kindOf)), new Set(['refused']))
  assert.equal(kindOf(get(`${folder}try`, { cookie, origin: `http://${host}` }, 'POST')), 'page')
  assert.equal(kindOf(get(folder, { cookie, host: `localhost:${PORT}` })), 'page')
})
