#!/usr/bin/dash
# Process 1 of a node in QEMU. It runs each line of the console as a script, and answers with the exit code.
# The shell of busybox would prefer its own `ip` and `modprobe` to Debian's.
set -e
/usr/bin/busybox mkdir -p /busybox /run
/usr/bin/busybox --install -s /busybox
export PATH=/usr/sbin:/usr/bin:/busybox

for root in / /image/; do
  mkdir -p "${root}proc" "${root}sys" "${root}dev"
  mount -t proc proc "${root}proc"
  mount -t sysfs sysfs "${root}sys"
  mount -t cgroup2 cgroup2 "${root}sys/fs/cgroup"
  mount -t devtmpfs devtmpfs "${root}dev"
done
modprobe --all virtio_pci virtio_net # the kernel loads the others on demand, as it does on a real node
stty -echo -onlcr

set +e
echo '@exit 0'
while read -r line; do
  dash -ec "$line" </dev/null
  echo "@exit $?"
done
