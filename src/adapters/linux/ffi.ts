/** All native calls of the project: libc, through koffi. Each thread that uses them loads its own declarations. */
import { endianness } from 'node:os'
import koffi from 'koffi'

export const AF_INET = 2
export const AF_INET6 = 10
export const AF_NETLINK = 16
export const AF_PACKET = 17
export const SOCK_STREAM = 1
export const SOCK_DGRAM = 2
export const SOCK_RAW = 3
export const SOCK_NONBLOCK = 0o4000
const SOCK_CLOEXEC = 0o2000000
export const MSG_DONTWAIT = 0x40
export const POLLIN = 1

/** Errors that callers handle separately. */
export const ERRNO = { EPERM: 1, EINTR: 4, EAGAIN: 11, ENOMEM: 12, ENOSYS: 38, EADDRINUSE: 98, ENOBUFS: 105 } as const

const SCHED_FIFO = 1
/**
 * Called by number, because the C library has no function for it, and musl's function for real-time scheduling always
 * fails.
 */
const SCHED_SETATTR: Readonly<Record<string, number>> = { x64: 314, arm64: 274 }
const F_DUPFD_CLOEXEC = 1030
const EFD_SEMAPHORE = 1
const PTHREAD_CREATE_DETACHED = 1
/** The size of pthread_attr_t on arm64. It is smaller on x64. */
const THREAD_ATTRIBUTES_BYTES = 64

/**
 * Other systems lack some of the functions, and have other constants. There a call fails, and not the import, so that
 * the code which makes no native call can be run and tested.
 */
const UNAVAILABLE = {
  func: (declaration: string) => (): never => {
    throw new Error(`this native call needs Linux: ${declaration}`)
  },
}

// Null is the program itself, which links the C library whatever its name.
const libc = process.platform === 'linux' ? koffi.load(null) : UNAVAILABLE
const libcSocket = libc.func('int socket(int domain, int type, int protocol)')
const libcBind = libc.func('int bind(int fd, const void *address, uint32_t length)')
const libcSetsockopt = libc.func('int setsockopt(int fd, int level, int name, const void *value, uint32_t length)')
const libcGetsockopt = libc.func(
  'int getsockopt(int fd, int level, int name, _Out_ void *value, _Inout_ uint32_t *length)',
)
const libcAccept = libc.func('int accept4(int fd, void *address, void *length, int flags)')
const libcClose = libc.func('int close(int fd)')
const libcFcntl = libc.func('int fcntl(int fd, int command, ...)')
const libcDlsym = libc.func('void *dlsym(void *library, const char *name)')
const libcStartThread = libc.func(
  'int pthread_create(_Out_ uintptr_t *thread, const void *attributes, void *run, intptr_t argument)',
)
const libcInitAttributes = libc.func('int pthread_attr_init(_Out_ void *attributes)')
const libcSetDetachState = libc.func('int pthread_attr_setdetachstate(_Inout_ void *attributes, int state)')
const libcEventfd = libc.func('int eventfd(unsigned int value, int flags)')
const libcSyscall = libc.func('long syscall(long number, int pid, const void *attributes, unsigned int flags)')
const libcExit = libc.func('void _exit(int status)')

/** Return the number of bytes, or -1 with the reason in `errno()`. They run for each packet, so they check nothing. */
export const send: (fd: number, buffer: Uint8Array, length: number, flags: number) => number = libc.func(
  'int send(int fd, const void *buffer, size_t length, int flags)',
)
export const recv: (fd: number, buffer: Uint8Array, length: number, flags: number) => number = libc.func(
  'int recv(int fd, _Out_ void *buffer, size_t length, int flags)',
)
export const recvfrom: (
  fd: number,
  buffer: Uint8Array,
  length: number,
  flags: number,
  from: Uint8Array,
  fromLength: [number],
) => number = libc.func(
  'int recvfrom(int fd, _Out_ void *buffer, size_t length, int flags, _Out_ void *from, _Inout_ uint32_t *fromLength)',
)
export const sendto: (
  fd: number,
  buffer: Uint8Array,
  length: number,
  flags: number,
  to: Uint8Array,
  toLength: number,
) => number = libc.func(
  'int sendto(int fd, const void *buffer, size_t length, int flags, const void *to, uint32_t toLength)',
)
/** The struct msghdr points to buffers by address: keep references to them. */
export const recvmsg: (fd: number, header: Uint8Array, flags: number) => number = libc.func(
  'int recvmsg(int fd, _Inout_ void *header, int flags)',
)
/** Like `poll`, but with a struct timespec, because `poll` only has whole milliseconds. */
export const ppoll: (descriptors: Uint8Array, count: number, timeout: Uint8Array, mask: null) => number = libc.func(
  'int ppoll(_Inout_ void *descriptors, unsigned long count, const void *timeout, const void *mask)',
)
export const poll: (descriptors: Uint8Array, count: number, timeoutMs: number) => number = libc.func(
  'int poll(_Inout_ void *descriptors, unsigned long count, int timeout)',
)
export const read: (fd: number, buffer: Uint8Array, length: number) => number = libc.func(
  'int read(int fd, _Out_ void *buffer, size_t length)',
)
export const write: (fd: number, buffer: Uint8Array, length: number) => number = libc.func(
  'int write(int fd, const void *buffer, size_t length)',
)

/** The error of the last call in this thread. */
export const errno = (): number => koffi.errno()

/** A system call that failed, `code` as in Node's own errors: EPERM, ENODEV, … */
export class SystemError extends Error {
  override readonly name = 'SystemError'
  readonly code: string
  readonly errno: number

  constructor(call: string, number: number) {
    const code = errorName(number)
    super(`${call}: ${code}`)
    this.code = code
    this.errno = number
  }
}

/** As in Node's own errors. */
export function errorName(number: number): string {
  return NAMES.get(number) ?? `errno ${number}`
}

const NAMES = new Map(Object.entries(koffi.os.errno).map(([name, number]) => [number, name]))

/** A file descriptor, close-on-exec and non-blocking. @throws SystemError */
export function socket(domain: number, type: number, protocol: number): number {
  return checked('socket', libcSocket(domain, type | SOCK_NONBLOCK | SOCK_CLOEXEC, protocol))
}

export function bind(fd: number, address: Uint8Array): void {
  checked('bind', libcBind(fd, address, address.length))
}

/** A file descriptor like that of `socket`, or -1 if there is no connection. */
export function accept(fd: number): number {
  return libcAccept(fd, null, null, SOCK_NONBLOCK | SOCK_CLOEXEC)
}

export function setsockopt(fd: number, level: number, name: number, value: Uint8Array): void {
  checked('setsockopt', libcSetsockopt(fd, level, name, value, value.length))
}

/** Fills `value`, whose length must be that of the option. */
export function getsockopt(fd: number, level: number, name: number, value: Uint8Array): void {
  checked('getsockopt', libcGetsockopt(fd, level, name, value, [value.length]))
}

/** A second descriptor for the same socket, or -1 if the process may not have more. */
export function duplicate(fd: number): number {
  return libcFcntl(fd, F_DUPFD_CLOEXEC, 'int', 0)
}

export function close(fd: number): void {
  libcClose(fd)
}

/**
 * For sockets whose `close` sleeps. That of a packet socket waits until no processor uses it (synchronize_net), which
 * takes 10 to 20 ms. So libc's `close` runs as a thread of its own, which ends with it. Node's thread pool would need
 * an event loop, and the layer 2 and BFD threads run none.
 */
export function closeInBackground(fd: number): void {
  const attributes = Buffer.allocUnsafeSlow(THREAD_ATTRIBUTES_BYTES)
  libcInitAttributes(attributes)
  libcSetDetachState(attributes, PTHREAD_CREATE_DETACHED)
  const hasStarted = libcStartThread([0], attributes, libcDlsym(null, 'close'), fd) === 0
  if (!hasStarted) close(fd) // the process may not have more threads
}

/** A counter that stays readable until it was read as often as 1 was written to it. */
export function eventfd(): number {
  return checked('eventfd', libcEventfd(0, EFD_SEMAPHORE | SOCK_NONBLOCK | SOCK_CLOEXEC))
}

const watches: { close(): void }[] = []
// Node runs its event loop once more after JavaScript has ended. A callback at that time would abort the process.
process.once('exit', () => {
  for (const watch of watches) watch.close()
})

/** Calls back from the event loop while the descriptor is readable. That does not keep the process running. */
export function onReadable(fd: number, callback: () => void): void {
  const readable = { readable: true }
  const ready = (): void => {
    callback()
    handle.start(readable, ready) // libuv ends the watch at an error, such as the overflow of a netlink socket
  }
  const handle = koffi.node.poll(fd, readable, ready)
  handle.unref()
  watches.push(handle)
}

/** The address of a buffer. Keep a reference to the buffer while the kernel may use the address. */
export function addressOf(buffer: Uint8Array): bigint {
  return koffi.address(buffer)
}

/** Ends the process at once, from any thread. Works for process 1 of a container too, which ignores signals. */
export function exitNow(status: number): void {
  libcExit(status)
}

/** Returns freed memory to the kernel. By itself glibc returns only what lies at the end of a heap. */
export function trimHeap(): void {
  try {
    libc.func('int malloc_trim(size_t pad)')(0)
  } catch {
    // musl has no such function, and needs none
  }
}

/** Requests real-time scheduling for the calling thread. Returns 0, or the error number. */
export function becomeRealtime(priority: number): number {
  return schedule({ policy: SCHED_FIFO, priority })
}

/**
 * Requests short time slices for the calling thread, so that it runs sooner after it wakes up (sched(7), EEVDF since
 * Linux 6.12; earlier versions ignore it). Needs no privilege.
 */
export function takeShortTurns(nanoseconds: number): void {
  schedule({ nanoseconds })
}

/** struct sched_attr, sched_setattr(2). Returns 0, or the error number. */
function schedule({ policy = 0, priority = 0, nanoseconds = 0 }): number {
  const number = SCHED_SETATTR[process.arch]
  if (number === undefined) return ERRNO.ENOSYS
  const attributes = new DataView(new ArrayBuffer(48))
  const little = endianness() === 'LE'
  attributes.setUint32(0, 48, little)
  attributes.setUint32(4, policy, little)
  attributes.setUint32(20, priority, little)
  attributes.setBigUint64(24, BigInt(nanoseconds), little)
  return libcSyscall(number, 0, new Uint8Array(attributes.buffer), 0) === 0 ? 0 : errno()
}

function checked(call: string, result: number): number {
  if (result < 0) throw new SystemError(call, errno())
  return result
}
