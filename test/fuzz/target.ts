/** What the fuzz tests of the protocols share with `npm run fuzz`. */
import { FakeRandom } from '../../src/testing/system/fake-random.ts'

/** All code that reads the packets of one protocol. `Counts` says what it did with them. */
export interface Target<Counts = unknown> {
  /** A packet with random content that is valid, or nearly so. */
  goodPacket(random: FakeRandom): Uint8Array
  /** A receiver that has seen no packet yet. It behaves the same in every run. */
  start(): Receiver<Counts>
  /** Earlier packets have no effect on later ones, so the fuzzer need not try sequences. */
  readonly isStateless?: true
}

/** Both methods throw if the code under test does something wrong. */
export interface Receiver<Counts> {
  /**
   * The bits of the byte `how` choose how the packet arrives: from whom, when, and whether it first gets a valid
   * checksum, signature or encryption. Without those, hardly any changed packet would reach the parser.
   */
  receive(packet: Uint8Array, how: number): void
  end(): Counts
}

/** Passes good packets with random damage to one receiver. */
export function fuzzRandomly<Counts>(target: Target<Counts>, seed: number, packets: number): Counts {
  const random = new FakeRandom(seed)
  const receiver = target.start()
  for (let sent = 0; sent < packets; sent++)
    receiver.receive(damage(target.goodPacket(random), random), below(256, random))
  return receiver.end()
}

function damage(packet: Uint8Array, random: FakeRandom): Uint8Array {
  if (below(10, random) === 0) return random.bytes(below(2 * packet.length, random))
  const bytes = packet.slice(0, below(5, random) === 0 ? below(packet.length, random) : packet.length)
  for (let changes = below(3, random); changes > 0 && bytes.length > 0; changes--)
    bytes[below(bytes.length, random)] = below(256, random)
  return bytes
}

/** A whole number from 0 to `limit - 1`. */
export function below(limit: number, random: FakeRandom): number {
  return Math.floor(random.next() * limit)
}

export function oneOf<T>(choices: readonly T[], random: FakeRandom): T {
  return choices[below(choices.length, random)]!
}

/** Counts whether `read` succeeds or throws a `Refusal`. Any other error is thrown again. */
export function countRefusals(
  counts: { read: number; refused: number },
  Refusal: abstract new (...args: never[]) => Error,
  read: () => void,
): void {
  try {
    read()
    counts.read++
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    counts.refused++
  }
}
