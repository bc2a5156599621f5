/** `metallbctl lab` and `metallbctl demo`: output, exit codes and cleanup. */
import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import {
  holderOf,
  isRunning,
  labDirectory,
  type Output,
  readState,
  recordOf,
  run,
  tearDown,
  waitFor,
} from '../../../src/lab/index.ts'
import { whyNoLab } from '../../framework/lab/harness.ts'

const skip = whyNoLab() ?? false
const METALLBCTL = fileURLToPath(new URL('../../../bin/metallbctl.js', import.meta.url))
const NOBODY = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups']

const ctl = (args: readonly string[], env = {}): Promise<Output> =>
  run([process.execPath, METALLBCTL, ...args], { env, timeoutMs: 300_000 })

const lab = (verb: string, ...args: string[]) => ctl(['lab', verb, '--name', 'labcmd', ...args])

describe('metallbctl lab', { skip }, () => {
  afterEach(() => tearDown('labcmd'))

  test('up starts a cluster that the other commands use, and down removes it', async () => {
    const up = await lab('up', '--bare', '--nodes', '2')
    assert.equal(up.code, 0, up.stderr)
    assert.match(up.stdout, /node2 +192\.168\.10\.12 +02:00:00:00:00:12/)
    const { stdout } = await lab('exec', 'client', 'ip', '-br', 'addr', 'show', 'eth0')
    assert.match(stdout, /192\.168\.10\.2\/24/)
    const nodes = await lab('exec', 'control', 'kubectl', 'get', 'nodes', '-o', 'name')
    assert.equal(nodes.stdout, 'node/node1\nnode/node2\n')
    assert.equal((await lab('kill', 'node2')).code, 0)
    assert.match((await lab('status')).stdout, /node2 .* killed$/m)
    assert.equal((await lab('heal')).code, 0)
    assert.match((await lab('status')).stdout, /node2 .* ok$/m)
    assert.equal((await lab('down')).code, 0)
    assert.equal(await leftOf('labcmd'), '')
  })

  test('wrong arguments print one line and set the exit code', async () => {
    assert.equal((await lab('up', '--bare', '--nodes', '1')).code, 0)
    const cases: [string[], number, RegExp][] = [
      [['up'], 1, /^metallbctl lab: lab 'labcmd' is running already \(pid \d+, folder \/tmp\/metallb-lab-labcmd\)\n$/],
      [['kill', 'node7'], 1, /^metallbctl lab: no node 'node7': the lab has node1\n$/],
      [['cut', 'moon'], 1, /^metallbctl lab: no machine 'moon': there are router, client, node1\n$/],
      [['loss', 'node1', '101'], 3, /^usage: metallbctl lab loss MACHINE PERCENT\n$/],
      [['exec', 'moon', 'true'], 1, /^metallbctl lab: lab 'labcmd' has no machine 'moon'\n$/],
      [['exec'], 3, /^usage: metallbctl lab VERB/],
      [['dance'], 3, /^usage: metallbctl lab VERB/],
      [['up', '--nodes', 'many'], 3, /^metallbctl lab: --nodes: 'many' is not a number\n$/],
      [['up', '--wings'], 3, /^metallbctl lab: Unknown option '--wings'/],
    ]
    for (const [[verb = '', ...args], code, words] of cases) {
      const output = await lab(verb, ...args)
      assert.match(output.stderr, words)
      assert.equal(output.code, code, `${verb} ${args.join(' ')}`)
    }
    assert.equal((await lab('down')).code, 0)
    const gone = await lab('status')
    assert.match(
      gone.stderr,
      /^metallbctl lab: no lab 'labcmd' is running: start one with '\S*metallbctl\.js lab up --name labcmd'\n$/,
    )
    assert.equal(gone.code, 1)
  })

  test('down ends processes of exec, even if they ignore SIGTERM', async () => {
    assert.equal((await lab('up', '--bare', '--nodes', '1')).code, 0)
    const script = 'trap "" TERM; (sleep 1000 & echo $!); echo $$; exec sleep 1000'
    const exec = spawn(process.execPath, [METALLBCTL, 'lab', 'exec', '--name', 'labcmd', 'client', 'sh', '-c', script])
    const ended = once(exec, 'exit')
    let output = ''
    exec.stdout.setEncoding('utf8').on('data', text => {
      output += text
    })
    const pids = await waitFor(() => /^(\d+)\n(\d+)\n/.exec(output)?.slice(1).map(Number), 'both processes')
    const started = pids.map(pid => recordOf('', pid))
    assert.ok(started.every(isRunning))
    assert.equal((await lab('down')).code, 0)
    assert.ok(!started.some(isRunning))
    await ended
  })

  test('down removes a lab whose supervisor crashed, and can be repeated', async () => {
    assert.equal((await lab('up', '--bare', '--nodes', '1')).code, 0)
    process.kill(holderOf('labcmd')!.pid, 'SIGKILL')
    assert.notEqual(await leftOf('labcmd'), '')
    for (let i = 0; i < 2; i++) assert.equal((await lab('down')).code, 0)
    assert.equal(await leftOf('labcmd'), '')
  })

  test('without root the lab runs in a user namespace, or prints why it cannot', async t => {
    const asNobody = (...args: string[]) =>
      run([...NOBODY, process.execPath, METALLBCTL, 'lab', ...args, '--name', 'labcmd'])
    if ((await run([...NOBODY, 'test', '-r', METALLBCTL])).code !== 0)
      return t.skip('the user nobody cannot read this checkout')
    const up = await asNobody('up', '--bare', '--nodes', '1')
    if ((await run([...NOBODY, 'unshare', '--user', '--map-root-user', '--net', '--mount', 'true'])).code !== 0) {
      assert.match(
        up.stderr,
        /^metallbctl lab: the lab needs root, or a kernel that allows unprivileged user namespaces/,
      )
      return
    }
    assert.equal(up.code, 0, up.stderr)
    assert.match((await asNobody('status')).stdout, /node1 .* ok$/m)
    assert.equal((await lab('up', '--bare', '--nodes', '1')).code, 0) // a lab of root with the same name
    assert.match((await asNobody('status')).stdout, /node1 .* ok$/m)
    assert.equal((await asNobody('down')).code, 0)
    assert.match((await lab('status')).stdout, /node1 .* ok$/m)
    assert.equal((await lab('down')).code, 0)
  })
})

describe('metallbctl demo', { skip }, () => {
  afterEach(() => tearDown('labdemo'))

  test('the demo prints all steps with kubectl and leaves nothing behind', async () => {
    const { code, stdout, stderr } = await ctl(['demo', '--name', 'labdemo'])
    assert.equal(code, 0, stdout + stderr)
    for (const words of [
      /kubectl apply -f -/,
      /service\/web created/,
      /has the address 192\.168\.10\.200/,
      /pod=web-3 node=node3 client=/,
      /02:00:00:00:00:1\d is node\d, the only node that answered/,
      /MB {2}the address is on node\d, which passes the client's packets to node\d/,
      /\+0 ms {2}node\d is killed/,
      /outage +\d+ ms/,
      /no process, no namespace, no file is left/,
    ])
      assert.match(stdout, words)
    assert.equal(await leftOf('labdemo'), '')
  })

  test('the demo works without kubectl and while all cores are busy', async t => {
    keepBusy(t, 4 * availableParallelism())
    const args = ['demo', '--name', 'labdemo', '--nodes', '2']
    const { code, stdout, stderr } = await ctl(args, { PATH: pathWithout(t, 'kubectl') })
    assert.equal(code, 0, stdout + stderr)
    assert.match(stdout, /kubectl not found, using the built-in client/)
  })

  test('without root the demo keeps the download or says why it cannot, and goes on to the failover', async t => {
    if ((await run([...NOBODY, 'test', '-r', METALLBCTL])).code !== 0)
      return t.skip('the user nobody cannot read this checkout')
    if ((await run([...NOBODY, 'unshare', '--user', '--map-root-user', '--net', '--mount', 'true'])).code !== 0)
      return t.skip('the kernel lacks unprivileged user namespaces')
    const demo = [...NOBODY, process.execPath, METALLBCTL, 'demo', '--name', 'labdemo', '--nodes', '2']
    const { code, stdout, stderr } = await run(demo, { timeoutMs: 300_000 })
    assert.equal(code, 0, stdout + stderr)
    assert.match(stdout, /skipped: the kernel lets no user namespace rewrite packets|still the same connection/)
    assert.match(stdout, /outage +\d+ ms/)
  })

  test('in a plain container the demo names the capabilities that root lacks, and how to get them', async () => {
    // Without SETFCAP root cannot enter a user namespace, which Docker forbids with seccomp.
    const container = ['setpriv', '--bounding-set=-net_admin,-sys_admin,-setfcap']
    const { code, stderr } = await run([...container, process.execPath, METALLBCTL, 'demo', '--name', 'labdemo'])
    assert.equal(code, 1)
    assert.match(stderr, /root lacks CAP_NET_ADMIN and CAP_SYS_ADMIN here: .*--privileged/)
  })

  test('the demo names missing programs', async t => {
    const { code, stderr } = await ctl(['demo', '--name', 'labdemo'], { PATH: pathWithout(t, 'kubectl', 'setpriv') })
    assert.equal(code, 1)
    assert.equal(stderr, 'failed: the lab needs setpriv: install the Debian packages util-linux\n')
  })

  test('a second demo uses another name, and Ctrl-C removes each lab', async () => {
    const first = new Session('demo', '--nodes', '2')
    await first.says(/the API server \(/)
    first.signal('SIGSTOP') // it would be complete before the second has started
    const second = new Session('demo', '--nodes', '2', '--keep')
    const [, running = ''] = await second.says(/lab '(demo\S*)' is running already .*: it is left alone/)
    await second.says(/the API server \(/)
    assert.equal(holderOf(running)?.pid, first.pid)
    assert.deepEqual(await second.interrupt(), 130)
    assert.match(second.output, /Interrupted: removing lab 'demo-\d+'\nCleaned up: no process/)
    assert.ok(readState(labDirectory(running))!.processes.every(isRunning))
    first.signal('SIGCONT')
    assert.deepEqual(await first.interrupt(), 130)
    assert.match(first.output, /Cleaned up: no process, no namespace, no file is left/)
    assert.equal(await leftOf(running), '')
  })
})

/** A running metallbctl command. */
class Session {
  output = ''
  readonly #child: ChildProcess
  readonly #ended: Promise<unknown[]>

  constructor(...args: string[]) {
    this.#child = spawn(process.execPath, [METALLBCTL, ...args], { stdio: ['ignore', 'pipe', 'inherit'] })
    this.#ended = once(this.#child, 'close')
    this.#child.stdout!.setEncoding('utf8').on('data', text => {
      this.output += text
    })
  }

  get pid(): number | undefined {
    return this.#child.pid
  }

  says(words: RegExp): Promise<RegExpExecArray> {
    return waitFor(() => {
      if (this.#child.exitCode !== null) throw new Error(`the command has ended: ${this.output}`)
      return words.exec(this.output) ?? undefined
    }, `the output ${words}`)
  }

  signal(name: NodeJS.Signals): void {
    this.#child.kill(name)
  }

  /** Simulates Ctrl-C under npm, which sends the signal twice. Returns the exit code. */
  async interrupt(): Promise<unknown> {
    this.#child.kill('SIGINT')
    await this.says(/Interrupted/)
    this.#child.kill('SIGINT')
    return (await this.#ended)[0]
  }
}

/** The remaining namespaces of a lab. */
async function leftOf(name: string): Promise<string> {
  const { stdout } = await run(['ip', 'netns', 'list'])
  return stdout
    .split('\n')
    .filter(line => line.startsWith(`metallb-${name}.`))
    .join()
}

/** Starts processes that use all available CPU time until the test ends. */
function keepBusy(t: { after(clean: () => void): void }, count: number): void {
  const busy = Array.from({ length: count }, () => spawn('sh', ['-c', 'while :; do :; done'], { stdio: 'ignore' }))
  t.after(() => {
    for (const child of busy) child.kill('SIGKILL')
  })
}

/** A PATH with the programs that a lab needs, without the given ones. */
function pathWithout(t: { after(clean: () => void): void }, ...without: string[]): string {
  const dir = mkdtempSync(join(tmpdir(), 'metallb-path-'))
  t.after(() => rmSync(dir, { recursive: true }))
  const tools = ['ip', 'nft', 'flock', 'nsenter', 'setpriv', 'unshare', 'arping', 'kubectl', 'sh', 'true', 'node']
  for (const tool of tools.filter(name => !without.includes(name))) {
    const found = (process.env.PATH ?? '').split(':').find(path => existsSync(join(path, tool)))
    if (found !== undefined) symlinkSync(join(found, tool), join(dir, tool))
  }
  return dir
}
