/** The format of the fuzzer's inputs. */
import { FakeRandom } from '../../src/testing/system/fake-random.ts'
import { below, type Target } from '../../test/fuzz/target.ts'

/**
 * An input is several packets, because some faults need an earlier packet. Each has its `how` byte before it and this
 * text after it. Lengths in its place would go wrong whenever the fuzzer inserts a byte.
 */
const SEPARATOR = '<END>'

/** An input of up to three good packets. */
export function seedOf(target: Target, number: number): Buffer {
  const random = new FakeRandom(number)
  const packet = () => [Uint8Array.of(below(256, random)), target.goodPacket(random), Buffer.from(SEPARATOR)]
  return Buffer.concat(Array.from({ length: 1 + below(3, random) }, packet).flat())
}

/** Passes the input to a new receiver. If that fails, prints the packets, from which a test can be written. */
export function runInput(target: Target, input: Buffer): void {
  const parts = input.toString('latin1').split(SEPARATOR, target.isStateless ? 1 : undefined)
  const packets = parts.filter(part => part !== '').map(part => Buffer.from(part, 'latin1'))
  try {
    const receiver = target.start()
    for (const packet of packets) receiver.receive(new Uint8Array(packet.subarray(1)), packet[0]!)
    receiver.end()
  } catch (error) {
    for (const packet of packets) console.error(`how ${packet[0]}, packet ${packet.toString('hex', 1)}`)
    throw error
  }
}
