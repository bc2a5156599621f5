/** Draws the last seconds as lanes. The text above it says the same in figures. */
import { useEffect, useRef } from 'preact/hooks'
import type { LaneEvent } from './outage.ts'

const WINDOW_MS = 8000
const ROW = 26
/** For the names of faults. */
const TOP = 18
const LABEL = 130
const LABEL_TEXT = 'The last seconds: heartbeats, election, ARP table and requests'

interface Fault {
  readonly at: number
  readonly text: string
}

interface Props {
  readonly nodes: readonly string[]
  readonly events: readonly LaneEvent[]
  readonly fault: Fault | undefined
  /** The right end, in milliseconds since 1970. Undefined: now. */
  readonly until: number | undefined
}

export function Lanes({ nodes, events, fault, until }: Props) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const titles = [...nodes.map(node => `${node}: heartbeats`), 'election', 'ARP table', 'requests']
  const height = titles.length * ROW + TOP + 20
  useEffect(() => {
    let frame = 0
    const draw = () => {
      if (canvas.current === null) return // the view was left
      paint(canvas.current, { nodes, events, fault, until }, titles)
      // A drawing that slides is motion. Without it, one of each second has to do.
      const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches
      if (until === undefined && !isCalm) frame = requestAnimationFrame(draw)
    }
    draw()
    return () => cancelAnimationFrame(frame)
  })
  return <canvas class="lanes" ref={canvas} style={{ height: `${height}px` }} role="img" aria-label={LABEL_TEXT} />
}

function paint(
  canvas: HTMLCanvasElement,
  { nodes, events, fault, until = Date.now() }: Props,
  titles: readonly string[],
) {
  const { clientWidth: width, clientHeight: height } = canvas
  const scale = devicePixelRatio
  if (canvas.width !== width * scale || canvas.height !== height * scale) {
    canvas.width = width * scale
    canvas.height = height * scale
  }
  const pen = canvas.getContext('2d')!
  const style = getComputedStyle(canvas)
  // A canvas cannot choose between the two colours of light-dark(), but an element can.
  const colour = (name: string) => {
    canvas.style.color = `var(--${name})`
    return style.color
  }
  const [quiet, line, ink] = [colour('quiet'), colour('line'), colour('ink')]
  const [beat, pass, fail] = [colour('layer2'), colour('pass'), colour('fail')]
  pen.setTransform(scale, 0, 0, scale, 0, 0)
  pen.clearRect(0, 0, width, height)
  pen.font = `12px ${style.fontFamily}`
  const x = (at: number) => width - ((until - at) / WINDOW_MS) * (width - LABEL)
  const y = (row: number) => TOP + row * ROW + ROW / 2

  pen.fillStyle = quiet
  for (const [row, title] of titles.entries()) pen.fillText(title, 0, y(row) + 4)
  pen.fillStyle = line
  for (const row of titles.keys()) pen.fillRect(LABEL, y(row) + ROW / 2, width - LABEL, 1)
  for (let second = Math.ceil((until - WINDOW_MS) / 1000) * 1000; second < until; second += 1000) {
    pen.fillStyle = line
    pen.fillRect(x(second), TOP, 1, height - 18 - TOP)
    pen.fillStyle = quiet
    pen.fillText(`${new Date(second).getSeconds()} s`, x(second) + 3, height - 4)
  }

  const [election, arp, requests] = [nodes.length, nodes.length + 1, nodes.length + 2]
  for (const event of events) {
    const at = x(event.at)
    if (at < LABEL || at > width) continue
    if (event.lane === 'heartbeat') {
      pen.fillStyle = beat
      pen.fillRect(at, y(nodes.indexOf(event.node!)) - 6, 1.5, 12)
    } else if (event.lane === 'request') {
      pen.fillStyle = event.error === undefined ? pass : fail
      const size = event.error === undefined ? 6 : 18 // so that they differ in more than colour
      pen.fillRect(at, y(requests) - size / 2, 3, size)
    } else {
      const row = event.lane === 'election' ? election : arp
      pen.fillStyle = ink
      pen.fillRect(at, y(row) - 8, 2, 16)
      pen.fillText(event.node!, at + 5, y(row) + 4)
    }
  }
  if (fault === undefined) return
  pen.fillStyle = fail
  pen.fillRect(x(fault.at), 0, 2, height - 18)
  pen.fillText(fault.text, x(fault.at) + 5, 12)
}
