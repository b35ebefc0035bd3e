#!/bin/sh
# Answers one request of the OCI distribution API, on standard input and output, for wherry-registry.socket.
#   registry.sh FOLDER
# The installer's images have upstream's names, so a pull would replace the store with etcd, which cannot read its data.
# Therefore containerd asks here first. For any other image it gets 404, and asks the real registry.
set -eu
folder=$1

answer() {
  printf 'HTTP/1.1 %s\r\nConnection: close\r\n' "$1"
  shift
  printf '%s\r\n' "$@" ''
}

refuse() {
  answer "$1" 'Content-Length: 0'
  exit 0
}

read -r method target _
# The headers end with a line that has only a carriage return. Unread input would reset the connection.
while read -r header && [ ${#header} -gt 1 ]; do :; done

case $method in
  GET | HEAD) ;;
  *) refuse '405 Method Not Allowed' ;;
esac
path=${target%%\?*}
case $path in
  *..*) refuse '404 Not Found' ;;
  /v2/*) file=$folder$path ;;
  *) refuse '404 Not Found' ;;
esac
[ -f "$file" ] || refuse '404 Not Found'

length="Content-Length: $(stat --dereference --format %s "$file")"
case $path in
  */manifests/*)
    digest=$(sha256sum <"$file" | cut -d ' ' -f 1)
    type=application/vnd.docker.distribution.manifest.v2+json
    answer '200 OK' "$length" "Content-Type: $type" "Docker-Content-Digest: sha256:$digest"
    ;;
  *) answer '200 OK' "$length" 'Content-Type: application/octet-stream' ;;
esac
[ "$method" = HEAD ] || cat "$file"
