package starling.core.sdp;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import starling.core.Mutations;
import starling.core.media.Codec;

@Tag("slow")
class SdpMutationTest {
    private static final int COUNT = 100_000;
    private static final long SEED = 20260101;

    private final Negotiation model = Sdps.negotiation(Sdps.simulcast(Codec.VP9, true, true, false));
    private final String firstAnswer = Sdps.answer(model.offer());
    private int inputs;

    @Test
    void shouldReadDamagedAnswersWithoutHarm() {
        String chromium = Sdps.answer(offered().offer());
        String firefox = chromium.replace("m=video 0", "m=video 9").replace("a=mid", "a=mad");
        List<byte[]> seeds = List.of(chromium.getBytes(StandardCharsets.ISO_8859_1),
                firefox.getBytes(StandardCharsets.ISO_8859_1));

        Mutations.forEach(seeds, COUNT, SEED, bytes -> bytes.length > 3 && bytes[0] == 'v' && bytes[2] == '0',
                bytes -> {
                    Negotiation negotiation = offered();
                    negotiation.answer(new String(bytes, StandardCharsets.ISO_8859_1));
                    negotiation.update(Sdps.tracks(Sdps.BOB, Codec.AV1));
                    if (inputs++ % 20 == 0) {
                        negotiation.offer();
                    }
                });
    }

    @Test
    void shouldSurviveDamagedOffers() throws IOException {
        List<byte[]> seeds = List.of(ClientOfferTest.offer("chromium").getBytes(StandardCharsets.ISO_8859_1),
                ClientOfferTest.offer("obs").getBytes(StandardCharsets.ISO_8859_1));
        OwnMedia own = Sdps.simulcast(Codec.H264, true, true, true);

        Mutations.forEach(seeds, COUNT, SEED, bytes -> bytes.length > 3 && bytes[0] == 'v' && bytes[2] == '0',
                bytes -> ClientOffer.parse(new String(bytes, StandardCharsets.ISO_8859_1))
                        .filter(ClientOffer::publishes).flatMap(offer -> offer.answer(own, Sdps.transport()))
                        .ifPresent(answered -> SdpParser.parse(answered.sdp()).orElseThrow()));
    }

    /** Ready for an answer, with own and remote sections. */
    private Negotiation offered() {
        Negotiation negotiation = Sdps.negotiation(Sdps.simulcast(Codec.VP9, true, true, false));
        negotiation.answer(firstAnswer);
        negotiation.update(Sdps.tracks(Sdps.ALICE, Codec.OPUS, Sdps.ALICE, Codec.VP8));
        return negotiation;
    }
}
