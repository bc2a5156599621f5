# Runs in the import Pod: calls the node's own ctr with the arguments after the first, which is the data directory of k3s.
# The node's root is at /host.
# shellcheck shell=sh
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/opt/bin:/run/current-system/sw/bin
ctr=ctr
k3s_data=$1
shift

# The usual socket comes last: beside a distribution's own containerd, it belongs to Docker.
if [ -S /host/run/k3s/containerd/containerd.sock ]; then
  socket=/run/k3s/containerd/containerd.sock
  PATH=/var/lib/rancher/rke2/bin:$k3s_data/data/current/bin:$PATH
elif [ -S /host/var/snap/microk8s/common/run/containerd.sock ]; then
  socket=/var/snap/microk8s/common/run/containerd.sock
  PATH=/snap/microk8s/current/bin:$PATH
elif [ -S /host/run/k0s/containerd.sock ]; then
  socket=/run/k0s/containerd.sock
  ctr='k0s ctr'
else
  socket=/run/containerd/containerd.sock
fi

chroot /host $ctr --address "$socket" --namespace k8s.io "$@"
