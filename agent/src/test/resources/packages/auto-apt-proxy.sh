#!/bin/sh
# auto-apt-proxy.sh CLOUDY FOLDER: starts apt-cacher-ng and a node with its DNS in a network of their
# own, and prints what Debian's auto-apt-proxy finds there by DNS. Ends with 77 unless ./test downloaded it.
set -eu
cloudy=$1
folder=$2
net=apt$$
dpkg-deb -x ../target/debs/auto-apt-proxy_*.deb "$folder" || exit 77
cd "$folder"
mkdir -m 777 cache log
cat >cloudy.yaml <<END
node: {name: attic, data: $folder/data}
gossip: {bind: '10.88.0.1:7946', rpc: ''}
discovery: {mdns: false}
api: {listen: '', socket: $folder/sock}
containers: {engine: ''}
services:
  images: {enabled: true}
  bind: {enabled: true, recursion: false, port: 53}
END
printf 'nameserver 10.88.0.1\n' >resolv.conf
printf '10.88.0.9 laptop.cloudy.internal laptop\n' >hosts

ip netns add "$net"
end() {
  "$cloudy" --api "unix:$folder/sock" module disable bind >end 2>&1 || true
  # shellcheck disable=SC2086 # Two numbers.
  kill ${cache:-} ${agent:-} 2>>end || true
  wait
  ip netns del "$net"
}
trap end EXIT
ip -n "$net" link set lo up
ip -n "$net" link add eth0 type veth peer name eth1
ip -n "$net" address add 10.88.0.1/24 dev eth0
ip -n "$net" link set eth0 up
ip -n "$net" link set eth1 up
inside="nsenter --net=/run/netns/$net"
$inside apt-cacher-ng -c /etc/apt-cacher-ng ForeGround=1 Port=3142 "CacheDir=$folder/cache" \
  "LogDir=$folder/log" SocketPath= >cache.out 2>&1 &
cache=$!
$inside "$cloudy" agent --config cloudy.yaml >agent.out 2>&1 &
agent=$!

for _ in $(seq 90); do
  $inside dig +short +time=1 +tries=1 @10.88.0.1 SRV _apt_proxy._tcp.cloudy.internal >found 2>&1 || true
  ! grep -q '3142 apt' found || break
  sleep 1
done
# As a laptop whose network gives it the community's domain and DNS.
# shellcheck disable=SC2016 # It is for the other shell.
$inside unshare --mount --uts sh -euc '
  hostname laptop
  mount --bind resolv.conf /etc/resolv.conf
  mount --bind hosts /etc/hosts
  AUTO_APT_PROXY_NO_CACHE=1 TMPDIR=$PWD sh usr/bin/auto-apt-proxy'
