package starling.load;

import picocli.CommandLine;

/** The load tool's command line. */
public final class LoadMain {
    private LoadMain() {}

    /** Runs the tool; see {@code docs/performance.md}. */
    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return LoadCommand.commandLine().addSubcommand(new ConnectCommand()).addSubcommand(new StayCommand())
                .addSubcommand(new ChurnCommand()).addSubcommand(new TrainCommand()).addSubcommand(new PublishCommand())
                .setCaseInsensitiveEnumValuesAllowed(true);
    }
}
