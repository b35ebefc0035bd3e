title: Two of three store members come back at new addresses
summary: >-
  Two of the store's three members went away, and the API with them. They returned at new addresses, and formed a quorum
  because both still knew the third member.
description: |
  Machines restart and their addresses change. The members' addresses are part of the store's own data, and with two of
  three moved there is no quorum to change them. But both still know the third member and connect to it, which is
  enough for a quorum.

  In etcd the two cannot reach each other until an operator has run "member update" for each, so all depends on the third
  until then. Wherry's members publish their new addresses themselves.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: change-address
    target: store-2,store-3
    for: 3m
    name: gone
  - until: { writes: stopped }
    name: silent
  - until: { fact: scheduler exited }
  - until: { fact: controller-manager exited }
  - stop: gone
    name: back
  - until: { writes: acknowledged }
    name: written
  - until: { fact: scheduler listed again }
    within: 120s
  - until: { fact: controller-manager listed again }
    within: 120s
expect:
  - name: from the members' return to the next write
    from: back
    to: written
    atMost: 30s
    upstream: an operator should update a member's address before it moves
    source: https://etcd.io/docs/v3.5/op-guide/runtime-configuration/#update-a-member
