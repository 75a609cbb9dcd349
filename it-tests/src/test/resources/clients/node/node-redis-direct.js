'use strict';

// Drives node-redis with its default settings and one fixed address. It has no error listener, so a
// closed connection ends the program.

const { createClient } = require('redis');
const { serve, setup } = require('./orders');

const { host, supervisors: [port] } = setup();

createClient({ socket: { host, port } })
  .connect()
  .then((redis) => serve({ write: (key, value) => redis.set(key, value) }));
