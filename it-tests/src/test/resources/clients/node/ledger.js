'use strict';

// Appends tokens with ioredis, iovalkey, node-redis or Valkey GLIDE; see LedgerLibrary.java.

const { serve, setup } = require('./orders');

const [library, route] = process.argv.slice(2);
const { name, host, supervisors } = setup();
const addresses = supervisors.map((port) => ({ host, port }));

function ioredis() {
  const Redis = require(library);
  const redis = new Redis(route === 'proxy' ? addresses[0] : { name, sentinels: addresses });
  redis.on('error', () => {}); // It reconnects automatically; failed commands report their error.
  return async (key, id) => {
    if (key.endsWith('-plain')) {
      return redis.rpush(key, id + 'a');
    }
    const batch = key.endsWith('-pipeline') ? redis.pipeline() : redis.multi();
    for (const [error] of await batch.rpush(key, id + 'a').rpush(key, id + 'b').exec()) {
      if (error) throw error;
    }
  };
}

async function nodeRedis() {
  const { createClient, createSentinel } = require('redis');
  const redis =
    route === 'proxy'
      ? createClient({ socket: addresses[0] })
      : createSentinel({ name, sentinelRootNodes: addresses });
  redis.on('error', () => {});
  await redis.connect();
  return (key, id) => {
    if (key.endsWith('-plain')) {
      return redis.rPush(key, id + 'a');
    }
    const batch = redis.multi().rPush(key, id + 'a').rPush(key, id + 'b');
    return key.endsWith('-pipeline') ? batch.execAsPipeline() : batch.exec();
  };
}

async function glide() {
  const { Batch, GlideClient, Logger } = require('@valkey/valkey-glide');
  Logger.init('off'); // It would log between the answers.
  // A lazy client does not give up if a busy machine delays its first connection.
  const client = await GlideClient.createClient({ addresses, lazyConnect: true });
  return (key, id) => {
    if (key.endsWith('-plain')) {
      return client.rpush(key, [id + 'a']);
    }
    const batch = new Batch(key.endsWith('-transaction'));
    return client.exec(batch.rpush(key, [id + 'a']).rpush(key, [id + 'b']), true);
  };
}

const connect = { 'node-redis': nodeRedis, glide }[library] ?? ioredis;
Promise.resolve(connect()).then((write) => serve({ write }));
