package starling.core.ice;

/** Sends connectivity checks (RFC 8445 section 7.2); their answers are found in the {@link IceTransactions}. */
final class IceChecks {
    private final IceRole role;
    private final IceCodec codec;
    private final IceTransactions transactions;
    private final IceAgent.Output out;

    IceChecks(IceRole role, IceCodec codec, IceTransactions transactions, IceAgent.Output out) {
        this.role = role;
        this.codec = codec;
        this.transactions = transactions;
        this.out = out;
    }

    /** @param nominating tells the peer that media goes this way */
    void send(IcePair pair, boolean nominating, long nowNanos) {
        IceTransaction check = transactions.add(pair, nominating, role.isControlling(), nowNanos);
        codec.writeCheck(pair, check.high, check.low, role, nominating);
        pair.onCheckSent(nowNanos);
        out.send(pair.path, codec.writer.bytes(), 0, codec.writer.length());
    }
}
