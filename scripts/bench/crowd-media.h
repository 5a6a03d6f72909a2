/*
 * What goes over UDP: DTLS, the sender's packets, what each viewer gets of them and what is missing. Part of crowd.c.
 */
static void dtls_flush(client *c) {
  uint8_t *d; long n = BIO_get_mem_data(c->wb, &d), o = 0;
  while (o < n) { /* as many whole records as fit 1200 bytes */
    long e = o;
    while (e + 13 <= n) { long r = 13 + get16(d + e + 11); if (e > o && e + r - o > 1200) break; e += r; }
    if (e == o) e = n;
    udp_send(c, d + o, e - o); o = e;
  }
  (void)BIO_reset(c->wb);
}
static void is_there(client *c) {
  uint8_t m[56];
  SSL_export_keying_material(c->ssl, m, sizeof m, "EXTRACTOR-dtls_srtp", 19, NULL, 0, 0); /* two keys, two salts, ours first: we are the DTLS client */
  srtp_derive(&c->rtp, m + 16, m + 44, RTP_LABEL); srtp_derive(&c->rtcp, m, m + 32, RTCP_LABEL);
  if (c == sender) { srtp_derive(&send_rtp, m, m + 32, RTP_LABEL); srtp_derive(&hear_rtcp, m + 16, m + 44, RTCP_LABEL); }
  SSL_free(c->ssl); c->ssl = NULL; /* nothing more is said by it: leaving is signaling's */
  c->state = THERE; c->came = mono(); joins[c->kind].setting_up--; there++;
  hadd(&s.setup, c->came - c->began);
  if (c->kind == BRIEF) s.visited++; else s.joined++;
  if (c == sender) out("{\"ev\":\"sending\"}");
  if (c->kind == BRIEF) leave(c);
}
static void dtls_turn(client *c) {
  int r = SSL_do_handshake(c->ssl);
  dtls_flush(c);
  if (r == 1) { is_there(c); return; }
  int e = SSL_get_error(c->ssl, r);
  if (e != SSL_ERROR_WANT_READ && e != SSL_ERROR_WANT_WRITE) { char t[120]; ERR_error_string_n(ERR_get_error(), t, sizeof t); ERR_clear_error(); gone(c, t); }
}
static void dtls_start(client *c) {
  c->state = SHAKING; c->ssl = SSL_new(ctx);
  c->rb = BIO_new(BIO_s_mem()); c->wb = BIO_new(BIO_s_mem());
  BIO_set_mem_eof_return(c->rb, -1); BIO_set_mem_eof_return(c->wb, -1);
  SSL_set_bio(c->ssl, c->rb, c->wb);
  SSL_set_options(c->ssl, SSL_OP_NO_QUERY_MTU); SSL_set_mtu(c->ssl, 1200); SSL_set_connect_state(c->ssl);
  dtls_turn(c);
}

static void send_packet(int k) {
  uint8_t b[MTU] = {0}; int n = 12, first = trk[k].want_key && mono() - trk[k].last_key > 300000000ull;
  b[0] = 0x80; b[1] = trk[k].pt | (k == VIDEO ? 0x80 : 0);
  put16(b + 2, trk[k].n); put32(b + 4, trk[k].ts); put32(b + 8, trk[k].ssrc);
  if (k == VIDEO) { /* RFC 7741: one packet is a frame */
    b[n++] = 0x90; b[n++] = 0xe0; put16(b + n, 0x8000 | (trk[k].n & 0x7fff)); n += 2; b[n++] = trk[k].n; b[n++] = 0x20;
    b[n++] = first ? 0x10 : 0x11; n += 2;
    if (first) { static const uint8_t key[] = {0x9d, 1, 0x2a, 0x40, 1, 0xf0, 0}; memcpy(b + n, key, 7); n += 7; trk[k].want_key = 0; trk[k].last_key = mono(); }
  } else b[n++] = 0x78;
  if (n + TRAILER < 12 + bytes) n = 12 + bytes - TRAILER;
  put32(b + n, MAGIC); put32(b + n + 4, k); put32(b + n + 8, trk[k].n); n += TRAILER;
  trk[k].at[trk[k].n] = real();
  static uint32_t roc[2];
  n = srtp_rtp(&send_rtp, 1, roc[k], b, n); udp_send(sender, b, n);
  if (++trk[k].n == 0) roc[k]++;
  trk[k].ts += (k == VIDEO ? 90000 : 48000) / trk[k].pps; trk[k].sent++; s.sent++;
}
static uint64_t run_sender(uint64_t now) { /* when the next packet is due */
  static uint64_t before; uint64_t next = now + NSEC;
  if (before && now - before > s.pause) s.pause = now - before;
  before = now;
  if (!sender || sender->state != THERE) return next;
  for (int k = 0; k < 2; k++) if (trk[k].pps) {
    if (trk[k].next + NSEC < now) trk[k].next = now;
    while (trk[k].next <= now) { send_packet(k); trk[k].next += NSEC / trk[k].pps; }
    if (trk[k].next < next) next = trk[k].next;
  }
  return next;
}
static void on_rtp(client *c, uint8_t *b, int n, uint64_t at) {
  uint32_t ssrc = get32(b + 8); uint16_t seq = get16(b + 2);
  heard *h = c->h[0].ssrc == ssrc ? &c->h[0] : c->h[1].ssrc == ssrc ? &c->h[1] : NULL;
  if (!h || c->decrypts) { /* what the sender calls this packet */
    int16_t d = h ? seq - h->seq : 0; uint32_t roc = h ? h->roc + (d > 0 && seq < h->seq) - (d < 0 && seq > h->seq) : 0;
    int l = srtp_rtp(&c->rtp, 0, roc, b, n); uint8_t *x = b + l - TRAILER;
    if (l < 12 + TRAILER || get32(x) != MAGIC || get32(x + 4) > 1) { s.wrong++; return; }
    uint16_t shift = seq - get32(x + 8);
    if (!h) {
      h = &c->h[get32(x + 4)];
      if (!c->h[0].ssrc && !c->h[1].ssrc) hadd(&s.first, mono() - c->began);
      *h = (heard){.ssrc = ssrc, .seq = seq, .shift = shift, .seen = 1, .at = at};
      s.expected++; s.received++;
      return;
    }
    if (shift != h->shift) { s.renumbered++; h->shift = shift; }
  }
  if (surged && h == &c->h[VIDEO]) { /* counted apart, so that losses and delays are those of audio */
    if ((int16_t)(seq - h->seq) > 0) { h->roc += seq < h->seq; h->seq = seq; }
    h->at = at; s.video++;
    return;
  }
  int16_t d = seq - h->seq; uint64_t *sent = trk[h - c->h].at; uint16_t was = h->seq - h->shift, is = seq - h->shift;
  if (d <= 0) {
    if (d <= -64) s.late++; else if (h->seen >> -d & 1) s.twice++; else { h->seen |= 1ull << -d; s.received++; }
    return;
  }
  s.expected += d; s.received++;
  h->seen = d < 64 ? h->seen << d | 1 : 1;
  if (seq < h->seq) h->roc++;
  /* Silence beyond the sender's own: times are the kernel's, so a pause of this process is not in them. */
  uint64_t silent = at - h->at, own = sent[(uint16_t)(was + 1)] - sent[was];
  if (silent > own) { silent -= own; if (silent > s.longest) s.longest = silent; if (silent > GAP) s.gaps++; }
  hadd(&s.delay, at > sent[is] ? at - sent[is] : 0);
  h->seq = seq; h->at = at;
}
static void missing(void) { /* counts what should have come by now */
  uint64_t now = real();
  for (int k = 0; k < 2 - surged; k++) if (trk[k].sent) {
    uint16_t last = trk[k].n - 1; uint64_t left = trk[k].sent;
    while (left && trk[k].at[last] + LATE > now) { last--; left--; }
    if (left) for (client *c = cl; c < cl + max_clients; c++) if (c->state == THERE && c->h[k].ssrc) {
      heard *h = &c->h[k]; uint16_t seq = last + h->shift; int16_t d = seq - h->seq;
      if (d <= 0) continue;
      s.expected += d; h->seen = d < 64 ? h->seen << d : 0; if (seq < h->seq) h->roc++;
      h->seq = seq;
    }
  }
}
static int with_video(void) { /* in the last second */
  int n = 0; uint64_t now = real();
  for (client *c = cl; c < cl + max_clients; c++) n += c->state == THERE && c->h[VIDEO].at + NSEC > now;
  return n;
}
static int deaf(void) { /* there for a while, and nothing has come */
  int n = 0; uint64_t now = mono();
  for (client *c = cl; c < cl + max_clients; c++) n += c->state == THERE && c != sender && now - c->came > 3 * NSEC && ((trk[0].pps && !c->h[0].ssrc) || (trk[1].pps && !surged && !c->h[1].ssrc));
  return n;
}
static void report(client *c) { /* RFC 3550 6.4: of the sender, or of what was heard, and a name */
  uint8_t b[200] = {0}; int n = 8, sends = c == sender; uint64_t t = real(); uint32_t self = sends ? trk[trk[AUDIO].pps ? AUDIO : VIDEO].ssrc : 1;
  if (sends) {
    n = 0;
    for (int k = 0; k < 2; k++) if (trk[k].pps) {
      uint8_t *q = b + n; q[0] = 0x80; q[1] = 200; put16(q + 2, 6); put32(q + 4, trk[k].ssrc);
      put32(q + 8, t / NSEC + 2208988800u); put32(q + 12, ((t % NSEC) << 32) / NSEC); put32(q + 16, trk[k].ts); put32(q + 20, trk[k].sent); put32(q + 24, trk[k].sent * bytes); n += 28;
    }
  } else {
    for (int k = 0; k < 2; k++) if (c->h[k].ssrc) { put32(b + n, c->h[k].ssrc); put32(b + n + 8, c->h[k].roc << 16 | c->h[k].seq); n += 24; }
    b[0] = 0x80 | n / 24; b[1] = 201; put16(b + 2, n / 4 - 1); put32(b + 4, self);
  }
  uint8_t *q = b + n; q[0] = 0x81; q[1] = 202; put16(q + 2, 3); put32(q + 4, self); memcpy(q + 8, "\001\005crowd", 7); n += 16;
  udp_send(c, b, srtp_rtcp(&c->rtcp, 1, c->index++, b, n));
}
static void on_rtcp(uint8_t *b, int n) { /* the sender's: key frames are asked for */
  n = srtp_rtcp(&hear_rtcp, 0, 0, b, n);
  for (int o = 0; o + 4 <= n; o += 4 * (get16(b + o + 2) + 1)) if (b[o + 1] == 206 && ((b[o] & 31) == 1 || (b[o] & 31) == 4)) trk[VIDEO].want_key = 1;
}
static void on_datagram(client *c, uint8_t *b, int n, struct sockaddr_in *from, uint64_t at) {
  if (n < 12 || c->state < CHECKING || c->state == LEAVING) return;
  if (b[0] >= 128) {
    if (c->state != THERE) return;
    if (b[1] < 192 || b[1] > 223) on_rtp(c, b, n, at); else if (c == sender) on_rtcp(b, n);
  } else if (b[0] >= 20) {
    if (c->state != SHAKING || c->kind == STUCK) return;
    BIO_write(c->rb, b, n); dtls_turn(c);
  } else if (n >= 20 && get16(b) == 0x0001) { uint8_t m[200]; udp_send(c, m, ice_response(m, b, from, c->lpwd)); }
  else if (n >= 20 && get16(b) == 0x0101 && c->state == CHECKING) dtls_start(c);
}
static void on_udp(int port) {
  static uint8_t bufs[VLEN][MTU]; static struct mmsghdr mm[VLEN]; static struct iovec iv[VLEN]; static struct sockaddr_in from[VLEN]; static char control[VLEN][128];
  for (int round = 0; round < 16; round++) {
    for (int i = 0; i < VLEN; i++) {
      iv[i] = (struct iovec){bufs[i], MTU};
      mm[i].msg_hdr = (struct msghdr){.msg_name = &from[i], .msg_namelen = sizeof from[i], .msg_iov = &iv[i], .msg_iovlen = 1, .msg_control = control[i], .msg_controllen = sizeof control[i]};
    }
    int k = recvmmsg(udp[port], mm, VLEN, MSG_DONTWAIT, NULL);
    for (int i = 0; i < k; i++) {
      uint64_t at = 0; uint32_t to = 0;
      for (struct cmsghdr *h = CMSG_FIRSTHDR(&mm[i].msg_hdr); h; h = CMSG_NXTHDR(&mm[i].msg_hdr, h)) {
        if (h->cmsg_level == SOL_SOCKET && h->cmsg_type == SCM_TIMESTAMPNS) { struct timespec t; memcpy(&t, CMSG_DATA(h), sizeof t); at = t.tv_sec * NSEC + t.tv_nsec; }
        else if (h->cmsg_level == IPPROTO_IP && h->cmsg_type == IP_PKTINFO) to = ntohl(((struct in_pktinfo *)CMSG_DATA(h))->ipi_addr.s_addr);
      }
      uint32_t c = to - FIRST;
      if (c < (uint32_t)max_clients && cl[c].port == port) on_datagram(&cl[c], bufs[i], mm[i].msg_len, &from[i], at);
    }
    if (k < VLEN) return;
  }
}
