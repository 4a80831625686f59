// Runs SANY on each file that is named in the input, and answers whether it accepts the file.

import java.io.*;

public class Parses {
    public static void main(String[] arguments) throws Exception {
        PrintStream answers = System.out;
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream());
        System.setOut(silent);
        System.setErr(silent);
        util.ToolIO.out = util.ToolIO.err = silent;
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line; (line = lines.readLine()) != null; ) {
            var spec = new tla2sany.modanalyzer.SpecObj(line, null);
            try {
                int code = tla2sany.drivers.SANY.frontEndMain(spec, line, silent);
                answers.println(code == 0 && spec.getErrorLevel() == 0);
            } catch (tla2sany.drivers.FrontEndException crash) {
                answers.println(false);
            }
        }
    }
}
