'use strict';

// Drives node-redis with the timeouts that docs/clients.md recommends.

const { createSentinel } = require('redis');
const { serve, setup } = require('./orders');

const { name, host, supervisors } = setup();
const sentinel = createSentinel({
  name,
  sentinelRootNodes: supervisors.map((port) => ({ host, port })),
  nodeClientOptions: { socket: { connectTimeout: 2000 } },
  commandOptions: { timeout: 2000 },
});
sentinel.on('error', () => {}); // It reconnects automatically; failed commands report their error.

sentinel.connect().then(() => serve({ write: (key, value) => sentinel.set(key, value) }));
