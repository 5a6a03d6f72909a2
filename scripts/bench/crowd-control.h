/*
 * A crowd's timers, and the commands and reports of its driver, crowd.mjs. Part of sfuload.c.
 */
static void care(uint64_t now) { /* every 20 ms: set-ups under way, and the part of all others whose turn it is */
  static double turn; static int next; int kept = 0;
  for (int i = 0; i < npending; i++) {
    client *c = &cl[pending[i]];
    if (c->state == FREE || c->state == THERE) { c->listed = 0; continue; }
    if (c->state == LEAVING) { if (now - c->began > PATIENCE * NSEC) { gone(c, "still not closed 30 s after disconnect"); c->listed = 0; continue; } }
    else if (now - c->began > PATIENCE * NSEC && c->kind != STUCK) { char t[80]; snprintf(t, sizeof t, "30 s without %s", STATES[c->state]); gone(c, t); c->listed = 0; continue; }
    if (c->state != LEAVING) transport_tick(&c->pc, now);
    pending[kept++] = pending[i];
  }
  npending = kept;
  for (turn += max_clients / 50.0 / CARE; turn >= 1; turn--) {
    client *c = &cl[next]; next = (next + 1) % max_clients;
    if (c->state != THERE) continue;
    if (!c->calm) { c->calm = 1; epoll_ctl(ep, EPOLL_CTL_DEL, c->fd, NULL); struct epoll_event e = {.events = EPOLLIN, .data.ptr = c}; epoll_ctl(calm, EPOLL_CTL_ADD, c->fd, &e); }
    ice_check(&c->pc);
    report(c);
  }
}
static void on_calm(void) { /* every 20 ms, a tenth of all at most: several messages are read at once, as none is urgent */
  static struct epoll_event ev[MAXCLIENTS / 10 + 1];
  for (int i = 0, k = epoll_wait(calm, ev, max_clients / 10 + 1, 0); i < k; i++) {
    on_tcp(ev[i].data.ptr);
    if (i % 32 == 31) run_tracks(mono());
  }
}
static void come_and_go(uint64_t now) {
  for (int k = 0; k < ALL_KINDS; k++) {
    if (joins[k].next + NSEC < now) joins[k].next = now; /* what was not begun in a second of ours is not made up for */
    for (int i = 0; i < 20 && joins[k].left && joins[k].setting_up < joins[k].parallel && (!joins[k].rate || joins[k].next <= now); i++) {
      joins[k].left--; if (joins[k].rate) joins[k].next += NSEC / joins[k].rate;
      join(k);
    }
    if (!joins[k].left && !joins[k].setting_up && !joins[k].told) { joins[k].told = 1; out("{\"ev\":\"joined\",\"kind\":\"%s\"}", KINDS[k]); }
  }
  static int next; if (next_leave + NSEC < now) next_leave = now;
  for (int i = 0; i < 50 && to_leave && (!leave_rate || next_leave <= now); next = (next + 1) % max_clients) {
    client *c = &cl[next];
    if (there <= (sender != NULL)) { to_leave = 0; break; }
    if (c->state != THERE || c == sender) continue;
    to_leave--; i++; if (leave_rate) next_leave += NSEC / leave_rate; leave(c);
  }
}

/* ---------- the driver ---------- */
static const char *ms(hist *h) {
  static char t[8][120]; static int i; i = (i + 1) % 8;
  snprintf(t[i], sizeof t[i], "{\"n\":%lu,\"p50\":%.2f,\"p99\":%.2f,\"max\":%.2f}", h->n, hq(h, .5) / 1e3, hq(h, .99) / 1e3, h->max / 1e6);
  return t[i];
}
static void phase(const char *name) { /* tells what was since the one before */
  missing();
  uint64_t now = mono(), drops = dropped();
  printf("{\"ev\":\"phase\",\"name\":\"%s\",\"seconds\":%.3f,\"there\":%d,\"joined\":%lu,\"visited\":%lu,\"failed\":%lu,\"ended\":%lu,\"deaf\":%d,\"offer_ms\":%s,\"setup_ms\":%s,\"first_packet_ms\":%s,"
         "\"sent\":%lu,\"expected\":%lu,\"received\":%lu,\"twice\":%lu,\"late\":%lu,\"wrong\":%lu,\"renumbered\":%lu,\"delay_ms\":%s,\"gaps\":%lu,\"longest_gap_ms\":%.1f,"
         "\"tool\":{\"longest_pause_ms\":%.1f,\"dropped\":%lu,\"not_sent\":%lu},\"notify\":%lu,\"signaling_bytes\":%lu,\"refusal_ms\":%s,\"reasons\":{",
         name, (now - phase_began) / 1e9, there - (sender && sender->state == THERE), s.joined, s.visited, s.failed, s.ended, deaf(), ms(&s.offer), ms(&s.setup), ms(&s.first),
         c_tx, s.expected, s.received, s.twice, s.late, s.wrong, s.renumbered, ms(&s.delay), s.gaps, s.longest / 1e6,
         longest_pause / 1e6, drops - dropped_before, c_senderr, s.notify, s.text_bytes, ms(&s.refusal));
  for (int i = 0; i < 40 && why[i].n; i++) printf("%s\"%s\":%d", i ? "," : "", why[i].text, why[i].n);
  out("}}");
  c_tx = c_senderr = longest_pause = 0;
  memset(&s, 0, sizeof s); memset(why, 0, sizeof why); phase_began = now; dropped_before = drops;
}
static int crowd_command(char **a, int n) { /* returns 0 if it is not one */
  if (!strcmp(a[0], "send") && n == 3) { /* audio and video packets a second */
    trk[AUDIO].pps = atoi(a[1]); trk[VIDEO].pps = atoi(a[2]);
    joins[STAYS].told = 1; sender = &cl[unused[nunused - 1]]; join(STAYS);
    for (int k = AUDIO; sender && k >= VIDEO; k--) if (trk[k].pps) {
      trk[k].t = &sender->pc.trk[sender->pc.ntrk++];
      *trk[k].t = (track){.kind = k, .ssrc = 0x20000000 + rand() % 0x10000000, .seq = rand(), .ts = rand(), .need_key = 1,
                          .fps = trk[k].pps, .interval = NSEC / trk[k].pps, .fixed_pay = bytes, .maxpay = PKTBUF, .sent_at = trk[k].at};
    }
  } else if (!strcmp(a[0], "surge") && n == 2 && trk[VIDEO].t && atoi(a[1]) > 0) {
    surged = 1; trk[VIDEO].t->fps = atoi(a[1]); trk[VIDEO].t->interval = NSEC / atoi(a[1]);
  } else if (!strcmp(a[0], "join") && n == 5) { /* how many, at the same time, a second (0: any), kind */
    int k = ALL_KINDS - 1; while (k && strcmp(a[4], KINDS[k])) k--;
    joins[k].left += atoi(a[1]); joins[k].parallel = atoi(a[2]); joins[k].rate = atof(a[3]); joins[k].next = mono(); joins[k].told = 0;
  } else if (!strcmp(a[0], "leave") && n == 3) { to_leave += atoi(a[1]); leave_rate = atof(a[2]); next_leave = mono(); }
  else if (!strcmp(a[0], "cut") && n == 2) { /* connections end without a word */
    int left = atoi(a[1]); missing();
    for (client *c = cl + max_clients - 1; c >= cl && left; c--) if (c->state == THERE && c != sender) { gone(c, NULL); left--; }
  } else if (!strcmp(a[0], "phase") && n == 2) phase(a[1]);
  else if (!strcmp(a[0], "stat")) {
    int coming = 0; for (int k = 0; k < ALL_KINDS; k++) coming += joins[k].setting_up;
    out("{\"ev\":\"stat\",\"there\":%d,\"setting_up\":%d,\"leaving\":%d,\"failed\":%lu,\"ended\":%lu,\"expected\":%lu,\"received\":%lu,\"video\":%lu,\"with_video\":%d}",
        there - (sender && sender->state == THERE), coming, leaving, s.failed, s.ended, s.expected, s.received, s.video, with_video());
  } else return 0;
  return 1;
}

#define CROWD_ARGUMENTS 8
static int crowd_start(char **argv) { /* IP PORT PATH CHANNEL MAX BYTES DECRYPT VERBOSE; returns 0 if it cannot */
  node.sin_family = AF_INET; node.sin_port = htons(atoi(argv[1]));
  if (inet_pton(AF_INET, argv[0], &node.sin_addr) != 1 || ntohl(node.sin_addr.s_addr) >> 24 != 127) { fprintf(stderr, "%s: not an address of 127.0.0.0/8\n", argv[0]); return 0; }
  snprintf(host, sizeof host, "%s:%s", argv[0], argv[1]); snprintf(path, sizeof path, "%s", argv[2]); snprintf(channel, sizeof channel, "%s", argv[3]);
  max_clients = atoi(argv[4]); bytes = atoi(argv[5]); decrypt_every = atoi(argv[6]); trace = atoi(argv[7]) > 1;
  if (max_clients < 1 || max_clients > MAXCLIENTS || bytes > 1200 || decrypt_every < 1) return 0;
  struct rlimit files; getrlimit(RLIMIT_NOFILE, &files); files.rlim_cur = files.rlim_max; setrlimit(RLIMIT_NOFILE, &files);
  if (files.rlim_max < (rlim_t)max_clients + 50) { fprintf(stderr, "%d clients need as many file descriptors, and this process may have %lu (ulimit -n)\n", max_clients, files.rlim_max); return 0; }
  cl = calloc(max_clients, sizeof *cl); unused = calloc(max_clients, sizeof *unused); pending = calloc(max_clients, sizeof *pending);
  for (int i = max_clients - 1; i >= 0; i--) { unused[nunused++] = i; cl[i].port = i % PORTS; }
  SSL_CTX_set_session_cache_mode(ctx, SSL_SESS_CACHE_OFF);
  calm = epoll_create1(0); open_ports(); phase_began = mono(); dropped_before = dropped();
  return running = 1;
}
