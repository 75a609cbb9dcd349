'use strict';

// Drives node-redis: its Sentinel client reads from replicas when it has a pool of connections to
// them.

const fs = require('node:fs');
const { createSentinel } = require('redis');
const { serve, setup } = require('./orders');

const { name, supervisors, readFromReplicas, supervisorPassword, serverPassword, host, user, authority } =
  setup();
const encrypted = authority && {
  username: user,
  socket: { tls: true, ca: fs.readFileSync(authority), servername: host },
};

let believed = 0;

const sentinel = createSentinel({
  name,
  sentinelRootNodes: supervisors.map((port) => ({ host, port })),
  sentinelClientOptions: { password: supervisorPassword, ...encrypted },
  nodeClientOptions: { password: serverPassword, ...encrypted },
  replicaPoolSize: readFromReplicas ? 1 : 0,
});
sentinel.on('error', () => {}); // It reconnects automatically; failed commands report their error.
sentinel.on('topology-change', (event) => {
  if (event.type === 'MASTER_CHANGE') {
    believed = Number(event.node.port);
  }
});

sentinel.connect().then(() =>
  serve({
    write: (key, value) => sentinel.set(key, value),
    read: (key) => sentinel.get(key),
    believed: () => believed,
  })
);
