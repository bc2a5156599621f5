import assert from 'node:assert/strict'
import { test } from 'node:test'
import { browserCommand, type Surroundings } from './browser.ts'

const DESKTOP: Surroundings = { platform: 'linux', env: { DISPLAY: ':0' }, isTerminal: true }

const CASES: [where: string, Partial<Surroundings>, program: string | undefined][] = [
  ['under X11', {}, 'xdg-open'],
  ['under Wayland', { env: { WAYLAND_DISPLAY: 'wayland-0' } }, 'xdg-open'],
  ['on macOS', { platform: 'darwin', env: {} }, 'open'],
  ['on Windows', { platform: 'win32', env: {} }, 'rundll32'],
  ['without a display', { env: {} }, undefined],
  ['without a terminal', { isTerminal: false }, undefined],
  ['in CI', { env: { DISPLAY: ':0', CI: 'true' } }, undefined],
  ['over SSH', { platform: 'darwin', env: { SSH_CONNECTION: '192.0.2.1 5000 192.0.2.2 22' } }, undefined],
]
for (const [where, change, program] of CASES)
  test(`${where}, ${program ?? 'nothing'} opens the browser`, () => {
    assert.equal(browserCommand({ ...DESKTOP, ...change })?.[0], program)
  })
