/*
 * What each viewer gets of the sender's packets, and what is missing. Part of sfuload.c.
 */
static void end_dtls(pc_t *p) { SSL_free(p->ssl); p->ssl = NULL; }
static void crowd_failed(pc_t *p, const char *reason) { gone((client *)p, reason); }
static void crowd_up(pc_t *p) {
  client *c = (client *)p;
  end_dtls(p); /* it leaves by signaling */
  c->state = THERE; c->came = mono(); joins[c->kind].setting_up--; there++;
  hadd(&s.setup, c->came - c->began);
  if (c->kind == BRIEF) s.visited++; else s.joined++;
  if (c == sender) {
    for (int i = 0; i < p->ntrk; i++) p->trk[i].next_t = p->trk[i].frame_t = c->came;
    pcs[0] = p; npc = 1;
    out("{\"ev\":\"sending\"}");
  }
  if (c->kind == BRIEF) leave(c);
}
static void count_rtp(client *c, uint8_t *b, int n, uint64_t at) {
  uint32_t ssrc = get32(b + 8); uint16_t seq = get16(b + 2);
  heard *h = c->h[0].ssrc == ssrc ? &c->h[0] : c->h[1].ssrc == ssrc ? &c->h[1] : NULL;
  if (!h || c->decrypts) { /* what the sender calls this packet */
    int16_t d = h ? seq - h->seq : 0; uint32_t roc = h ? h->roc + (d > 0 && seq < h->seq) - (d < 0 && seq > h->seq) : 0;
    int l = srtp_rtp(&c->pc.rtp_in, 0, roc, b, n); uint8_t *x = b + l - TRAILER;
    if (l < 12 + TRAILER || get32(x) != MAGIC || x[5] > 1) { s.wrong++; return; }
    uint16_t shift = seq - get32(x + 8);
    if (!h) {
      h = &c->h[x[5]];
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
  for (int k = 0; k < 2; k++) if (trk[k].t && !(surged && k == VIDEO)) {
    uint16_t last = trk[k].t->pseq - 1; uint64_t left = trk[k].t->pkts;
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
  for (client *c = cl; c < cl + max_clients; c++) n += c->state == THERE && c != sender && now - c->came > 3 * NSEC && ((trk[AUDIO].pps && !c->h[AUDIO].ssrc) || (trk[VIDEO].pps && !surged && !c->h[VIDEO].ssrc));
  return n;
}
static void report(client *c) {
  rxs src[2]; int n = 0;
  for (heard *h = c->h; h < c->h + 2; h++) if (h->ssrc) src[n++] = (rxs){.ssrc = h->ssrc, .maxseq = h->seq, .cycles = h->roc << 16};
  send_reports(&c->pc, src, n);
}
static void crowd_datagram(int fd, uint32_t to, uint8_t *b, int n, uint64_t at) {
  if (to - FIRST >= (uint32_t)max_clients) return;
  client *c = &cl[to - FIRST];
  if (n < 12 || c->state < CHECKING || c->state == LEAVING || udp[c->port].fd != fd) return;
  if (b[0] >= 128) {
    if (c->state != THERE) return;
    if (b[1] < 192 || b[1] > 223) count_rtp(c, b, n, at); else if (c == sender) on_rtcp(&c->pc, b, n);
    return;
  }
  if (b[0] < 20 || c->pc.ssl) packet(&c->pc, b, n, at, at);
  if (c->state == CHECKING && c->pc.ice_ok) c->state = SHAKING;
  if (c->kind == STUCK) end_dtls(&c->pc); /* after its ClientHello */
}
