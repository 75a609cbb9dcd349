/* A Redis module whose BF.ADD fails and is replicated all the same, as RedisBloom's is for a full filter.
 * It declares the few functions that it needs, so it builds without Redis's headers. */
typedef int (*command)(void *context, void **arguments, int count);

static int (*create_command)(void *, const char *, command, const char *, int, int, int);
static int (*reply_with_error)(void *, const char *);
static int (*replicate_verbatim)(void *);
static void (*set_attributes)(void *, const char *, int, int);

static int add(void *context, void **arguments, int count) {
  reply_with_error(context, "ERR non scaling filter is full");
  replicate_verbatim(context);
  return 0;
}

int RedisModule_OnLoad(void *context, void **arguments, int count) {
  int (*get_api)(const char *, void *) = ((void **) context)[0];
  get_api("RedisModule_CreateCommand", &create_command);
  get_api("RedisModule_ReplyWithError", &reply_with_error);
  get_api("RedisModule_ReplicateVerbatim", &replicate_verbatim);
  get_api("RedisModule_SetModuleAttribs", &set_attributes);
  set_attributes(context, "full-filter", 1, 1);
  return create_command(context, "bf.add", add, "write", 1, 1, 1);
}
