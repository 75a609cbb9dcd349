'use strict';

// Drives ioredis: one connection to the master and, if asked for, another to a replica.

const fs = require('node:fs');
const Redis = require('ioredis');
const { serve, setup } = require('./orders');

const { name, supervisors, readFromReplicas, supervisorPassword, serverPassword, host, user, authority } =
  setup();
const tls = authority && { ca: fs.readFileSync(authority), servername: host };

function connect(role) {
  const redis = new Redis({
    sentinels: supervisors.map((port) => ({ host, port })),
    name,
    role,
    failoverDetector: true,
    sentinelPassword: supervisorPassword,
    password: serverPassword,
    ...(tls && {
      sentinelUsername: user,
      username: user,
      tls,
      sentinelTLS: tls,
      enableTLSForSentinelMode: true,
    }),
  });
  redis.on('error', () => {}); // It reconnects automatically; failed commands report their error.
  // With failoverDetector it gives up for good if a switch is announced while it is connecting.
  redis.on('end', () => setTimeout(() => redis.connect().catch(() => {}), 100));
  return redis;
}

const primary = connect('master');
const reader = readFromReplicas ? connect('slave') : primary;

primary.ping().then(() =>
  serve({
    write: (key, value) => primary.set(key, value),
    read: (key) => reader.get(key),
    believed: () => primary.stream.remotePort,
  })
);
