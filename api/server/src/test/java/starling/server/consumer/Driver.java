package starling.server.consumer;

import java.util.Map;
import java.util.stream.Stream;
import starling.server.ApiException;
import starling.server.StarlingApi;
import starling.server.model.Connection;
import starling.server.model.PushConnectionRequest;

/** For InstalledPackagesTest: reads and pushes until it is ended, and prints each push's outcome. Arguments: the token, URLs. */
public final class Driver {
    private Driver() {}

    public static void main(String[] arguments) {
        StarlingApi api = new StarlingApi(Stream.of(arguments).skip(1).toList(), arguments[0]);
        for (int n = 0;; n++) {
            Connection to = api.listConnections().get(0);
            String id = "java-" + n;
            try {
                api.pushConnection(new PushConnectionRequest(to.channelId(), to.connectionId(), Map.of("id", id)));
                System.out.println(id + " done");
            } catch (ApiException e) {
                System.out.println(id + (e.mayHaveRun() ? " unknown" : " failed"));
            }
        }
    }
}
