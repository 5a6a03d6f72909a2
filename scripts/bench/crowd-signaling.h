/*
 * A client's life as signaling has it: it joins, answers offers and pings, leaves, or is ended by the node. Part of sfuload.c.
 */
static void blank(client *c) {
  uint8_t port = c->port, listed = c->listed;
  memset(c, 0, sizeof *c); c->port = port; c->listed = listed; c->pc.address = FIRST + (uint32_t)(c - cl);
}
static void look_after(client *c) { if (!c->listed) { c->listed = 1; pending[npending++] = c - cl; } }
static void gone(client *c, const char *reason) { /* ends a client; reason NULL: as it was to be */
  if (c->state == THERE) { there--; if (reason) s.ended++; } else if (c->state == LEAVING) leaving--; else { joins[c->kind].setting_up--; if (reason && c->kind != STUCK) s.failed++; }
  if (reason) because(reason);
  if (reason && (strstr(reason, "NODE-OVERLOADED") || starts(reason, "HTTP/1.1 503") || !strcmp(reason, "redirect"))) hadd(&s.refusal, mono() - c->began);
  if (c == sender) { sender = NULL; out("{\"ev\":\"error\",\"what\":\"the sender is gone: %s\"}", reason ? reason : ""); }
  close(c->fd); SSL_free(c->pc.ssl); free(c->part);
  blank(c);
  unused[nunused++] = c - cl;
}
static void ws_send(client *c, int op, const char *t, int n) {
  static uint8_t b[TEXT + 8]; int h = 2; uint32_t mask = rand();
  b[0] = 0x80 | op;
  if (n < 126) b[1] = 0x80 | n; else { b[1] = 0x80 | 126; put16(b + 2, n); h = 4; }
  memcpy(b + h, &mask, 4); h += 4;
  for (int i = 0; i < n; i++) b[h + i] = t[i] ^ (mask >> 8 * (i & 3));
  if (send(c->fd, b, h + n, MSG_DONTWAIT | MSG_NOSIGNAL) != h + n) c_senderr++;
}
static void say(client *c, const char *f, ...) {
  char t[2000]; va_list a; va_start(a, f); int n = vsnprintf(t, sizeof t, f, a); va_end(a);
  ws_send(c, 1, t, n);
}
static void upgrade(client *c) {
  char t[600]; int n = snprintf(t, sizeof t, "GET %s HTTP/1.1\r\nHost: %s\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Key: Y3Jvd2Rjcm93ZGNyb3dkYw==\r\nSec-WebSocket-Version: 13\r\n\r\n", path, host);
  int r = send(c->fd, t, n, MSG_DONTWAIT | MSG_NOSIGNAL), wait = r < 0 && (errno == EAGAIN || errno == ENOTCONN);
  if (r != n && !wait) { gone(c, "no connection for signaling"); return; }
  if (wait == c->blocked) return;
  c->blocked = wait;
  struct epoll_event e = {.events = wait ? EPOLLOUT : EPOLLIN, .data.ptr = c}; epoll_ctl(ep, EPOLL_CTL_MOD, c->fd, &e);
}
static void join(int kind) {
  if (!nunused) { out("{\"ev\":\"error\",\"what\":\"--max is too small\"}"); joins[kind].left = 0; return; }
  client *c = &cl[unused[--nunused]];
  int v = 1;
  blank(c);
  c->port = (c->port + 1) % PORTS; /* who comes back has another one, so that nothing of before is taken for his */
  c->state = UPGRADING; c->kind = kind; c->began = mono(); c->decrypts = (c - cl) % decrypt_every == 0;
  c->pc.fd = udp[c->port].fd; c->pc.active = 1;
  rnd(c->pc.lufrag, 8); rnd(c->pc.lpwd, 24); RAND_bytes((void *)&c->pc.tiebreak, 8);
  joins[kind].setting_up++; look_after(c);
  c->fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  if (c->fd < 0) { gone(c, strerror(errno)); return; }
  setsockopt(c->fd, IPPROTO_TCP, TCP_NODELAY, &v, sizeof v);
  setsockopt(c->fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &v, sizeof v);
  struct sockaddr_in a = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(c->pc.address)};
  if (bind(c->fd, (void *)&a, sizeof a) || (connect(c->fd, (void *)&node, sizeof node) && errno != EINPROGRESS)) { gone(c, strerror(errno)); return; }
  struct epoll_event e = {.events = EPOLLIN, .data.ptr = c}; epoll_ctl(ep, EPOLL_CTL_ADD, c->fd, &e);
  upgrade(c);
}
static void leave(client *c) {
  if (c->state != THERE) return;
  there--; leaving++; c->state = LEAVING; c->began = mono(); look_after(c);
  say(c, "{\"type\":\"disconnect\",\"reason\":\"NO-ERROR\"}");
}
static void on_offer(client *c, char *t, int n, int again) {
  static char reply[TEXT]; offer_t o; uint32_t ssrcs[2] = {trk[AUDIO].t ? trk[AUDIO].t->ssrc : 0, trk[VIDEO].t ? trk[VIDEO].t->ssrc : 0};
  char *sdp = json_text(t, n, "sdp");
  if (!sdp) return;
  unescape(sdp, t + n);
  int l = answer(&o, sdp, again ? "re-answer" : "answer", c->pc.lufrag, c->pc.lpwd, c == sender ? ssrcs : NULL, reply, sizeof reply);
  if (!l) { gone(c, "an offer without a candidate over IPv4"); return; }
  ws_send(c, 1, reply, l);
  strcpy(c->pc.rufrag, o.ufrag); strcpy(c->pc.rpwd, o.pwd); c->pc.remote = o.to;
  if (again) return;
  if (c == sender) for (int i = 0; i < 2; i++) if (trk[i].t) trk[i].t->pt = o.pt[i == VIDEO];
  hadd(&s.offer, mono() - c->began);
  c->state = CHECKING; c->pc.have_remote = 1;
  if (c->kind == ABRUPT) { s.visited++; gone(c, NULL); }
}
static void on_text(client *c, char *t, int n) {
  char *type = json_text(t, n < 200 ? n : 200, "type");
  if (trace) fprintf(stderr, "%d < %.*s\n", (int)(c - cl), n, t);
  if (!type) return;
  if (starts(type, "notify\"")) s.notify++;
  else if (starts(type, "ping\"")) say(c, memmem(t, n, "\"stats\":true", 12) ? "{\"type\":\"pong\",\"stats\":[]}" : "{\"type\":\"pong\"}");
  else if (starts(type, "offer\"")) on_offer(c, t, n, 0);
  else if (starts(type, "re-offer\"")) on_offer(c, t, n, 1);
  else if (starts(type, "redirect\"")) gone(c, "redirect");
}
static void on_close(client *c, uint8_t *b, int n) {
  char t[140] = "closed";
  if (n >= 2) snprintf(t, sizeof t, "%u %.*s", get16(b), n - 2 < 125 ? n - 2 : 125, b + 2);
  ws_send(c, 8, (char *)b, n < 125 ? n : 0);
  gone(c, c->state == LEAVING ? NULL : t);
}
static void on_tcp(client *c) {
  static uint8_t in[16 << 20]; /* what is skipped is never written */
  if (c->state == FREE) return;
  if (c->blocked) { upgrade(c); return; }
  if (c->skip) {
    int r = recv(c->fd, in, c->skip < sizeof in ? c->skip : sizeof in, MSG_DONTWAIT | MSG_TRUNC);
    if (r > 0) { c->skip -= r; s.text_bytes += r; return; }
    if (r < 0 && errno == EAGAIN) return;
    gone(c, c->state == LEAVING ? NULL : "closed without a reason"); return;
  }
  if (c->nparts) memcpy(in, c->part, c->nparts);
  int r = recv(c->fd, in + c->nparts, TEXT * 4, MSG_DONTWAIT), n = c->nparts + r, o = 0;
  if (r < 0 && errno == EAGAIN) return;
  if (r <= 0) { gone(c, c->state == LEAVING ? NULL : r ? strerror(errno) : "closed without a reason"); return; }
  s.text_bytes += r; in[n] = 0;
  if (!c->upgraded) {
    char *e = strstr((char *)in, "\r\n\r\n");
    if (e) {
      if (!starts((char *)in, "HTTP/1.1 101")) { in[strcspn((char *)in, "\r\n")] = 0; gone(c, (char *)in); return; }
      o = e + 4 - (char *)in; c->upgraded = 1; c->state = OFFERED;
      say(c, "{\"type\":\"connect\",\"role\":\"%s\",\"channel_id\":\"%s\",\"sora_client\":\"crowd\",\"environment\":\"crowd\",\"audio\":%s,\"video\":%s}",
          c == sender ? "sendonly" : "recvonly", channel, trk[AUDIO].pps ? "{\"codec_type\":\"OPUS\"}" : "false", trk[VIDEO].pps ? "{\"codec_type\":\"VP8\",\"bit_rate\":500}" : "false");
    }
  }
  while (c->upgraded && n - o >= 2) {
    uint8_t *b = in + o; int op = b[0] & 15, h = 2; uint64_t l = b[1] & 127, id = c->began;
    if (l == 126) { h = 4; if (n - o < h) break; l = get16(b + 2); } else if (l == 127) { h = 10; if (n - o < h) break; l = (uint64_t)get32(b + 2) << 32 | get32(b + 6); }
    if ((uint64_t)(n - o - h) < l) {
      if (l <= TEXT) break;
      c->skip = l - (n - o - h); s.notify++; o = n; break; /* who is there already, told to a newcomer */
    }
    if (op == 8) { on_close(c, b + h, l); return; }
    uint8_t next = b[h + l]; b[h + l] = 0;
    if (op == 1) on_text(c, (char *)b + h, l); else if (op == 9) ws_send(c, 10, (char *)b + h, l);
    if (c->state == FREE || c->began != id) return;
    b[h + l] = next; o += h + l;
  }
  c->nparts = n - o;
  if (n > o) { c->part = realloc(c->part, n - o); memcpy(c->part, in + o, n - o); } else if (c->part) { free(c->part); c->part = NULL; }
}
