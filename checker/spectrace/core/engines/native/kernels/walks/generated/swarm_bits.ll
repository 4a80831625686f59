; made from 4505f139d772ec8f3ffae3b92f9a0ad2f3a8d6dce5ab7180d2f015fe5dc5e2ce
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @expand_bits(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 184
  %5 = load i64, ptr %4, align 8
  %6 = getelementptr i8, ptr %0, i64 312
  %7 = load i64, ptr %6, align 8
  br label %75
8:
  %9 = getelementptr i8, ptr %0, i64 584
  %10 = load i64, ptr %9, align 8
  %11 = icmp eq i64 %10, 0
  br i1 %11, label %12, label %17
12:
  %13 = getelementptr i8, ptr %0, i64 384
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %5, 24
  %16 = inttoptr i64 %15 to ptr
  store i64 %14, ptr %16, align 8
  br label %17
17:
  %18 = getelementptr i8, ptr %0, i64 112
  %19 = load i64, ptr %18, align 8
  %20 = getelementptr i8, ptr %0, i64 288
  %21 = load i64, ptr %20, align 8
  %22 = getelementptr i8, ptr %0, i64 296
  %23 = load i64, ptr %22, align 8
  %24 = inttoptr i64 %19 to ptr
  %25 = tail call i64 %24(i64 %2, i64 %21, i64 %23, i64 %7, i64 %5)
  %26 = load i64, ptr %22, align 8
  %27 = icmp sgt i64 %25, %26
  br i1 %27, label %28, label %30
28:
  %29 = getelementptr i8, ptr %0, i64 304
  store i64 %25, ptr %29, align 8
  br label %97
30:
  %31 = add i64 %5, 8
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = icmp eq i64 %33, 0
  br i1 %34, label %46, label %35
35:
  %36 = add nsw i64 %33, -1
  %37 = getelementptr i8, ptr %0, i64 576
  store i64 %36, ptr %37, align 8
  %38 = getelementptr i8, ptr %0, i64 160
  %39 = load i64, ptr %38, align 8
  %40 = shl i64 %36, 3
  %41 = add i64 %39, %40
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = icmp eq i64 %43, 0
  %45 = select i1 %44, i64 6, i64 3
  br label %97
46:
  %47 = add i64 %5, 16
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %54, label %51
51:
  %52 = tail call i64 @llvm.cttz.i64(i64 %49, i1 true)
  %53 = getelementptr i8, ptr %0, i64 576
  store i64 %52, ptr %53, align 8
  br label %97
54:
  %55 = add i64 %5, 24
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = icmp eq i64 %57, 2
  br i1 %58, label %65, label %59
59:
  %60 = inttoptr i64 %5 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add nsw i64 %61, %25
  %63 = sub i64 0, %57
  %64 = icmp eq i64 %62, %63
  br i1 %64, label %65, label %69
65:
  %66 = getelementptr i8, ptr %0, i64 48
  %67 = load i64, ptr %66, align 8
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %69, label %97
69:
  %70 = getelementptr i8, ptr %0, i64 512
  %71 = load i64, ptr %70, align 8
  %72 = getelementptr i8, ptr %0, i64 40
  %73 = load i64, ptr %72, align 8
  %74 = icmp slt i64 %73, 1
  br i1 %74, label %97, label %82
75:
  %76 = phi i64 [ 0, %3 ], [ %77, %75 ]
  %77 = add nuw nsw i64 %76, 1
  %78 = shl i64 %76, 3
  %79 = add i64 %78, %5
  %80 = inttoptr i64 %79 to ptr
  store i64 0, ptr %80, align 8
  %81 = icmp eq i64 %77, 4
  br i1 %81, label %8, label %75
82:
  %83 = phi i64 [ %84, %82 ], [ 0, %69 ]
  %84 = add nuw nsw i64 %83, 1
  %85 = shl i64 %83, 3
  %86 = add i64 %85, %71
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = add i64 %85, %7
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = ashr i64 %91, 32
  %93 = or i64 %92, %88
  store i64 %93, ptr %87, align 8
  %94 = load i64, ptr %90, align 8
  %95 = and i64 %94, 4294967295
  store i64 %95, ptr %90, align 8
  %96 = icmp eq i64 %73, %84
  br i1 %96, label %97, label %82
97:
  %98 = phi i64 [ 8, %65 ], [ %45, %35 ], [ 7, %51 ], [ 2, %28 ], [ 0, %69 ], [ 0, %82 ]
  ret i64 %98
}
define i64 @judge_bits(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 32
  %6 = load i64, ptr %5, align 8
  %7 = icmp sgt i64 %6, 4
  br i1 %7, label %8, label %98
8:
  %9 = tail call i64 @llvm.usub.sat.i64(i64 %6, i64 12)
  %10 = icmp samesign ult i64 %6, 13
  br i1 %10, label %53, label %11
11:
  %12 = phi i64 [ %51, %11 ], [ 0, %8 ]
  %13 = phi i64 [ %50, %11 ], [ -7046029254386353131, %8 ]
  %14 = shl nsw i64 %12, 3
  %15 = add nsw i64 %14, %2
  %16 = inttoptr i64 %15 to ptr
  %17 = load <8 x i32>, ptr %16, align 8
  %18 = add i64 %15, 32
  %19 = inttoptr i64 %18 to ptr
  %20 = load <8 x i32>, ptr %19, align 8
  %21 = add i64 %15, 64
  %22 = inttoptr i64 %21 to ptr
  %23 = load <8 x i32>, ptr %22, align 8
  %24 = add <8 x i32> %17, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %25 = bitcast <8 x i32> %24 to <4 x i64>
  %26 = bitcast <8 x i32> %24 to <4 x i64>
  %27 = and <4 x i64> %26, splat (i64 4294967295)
  %28 = lshr <4 x i64> %25, splat (i64 32)
  %29 = mul nuw <4 x i64> %27, %28
  %30 = add <8 x i32> %20, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %31 = bitcast <8 x i32> %30 to <4 x i64>
  %32 = bitcast <8 x i32> %30 to <4 x i64>
  %33 = and <4 x i64> %32, splat (i64 4294967295)
  %34 = lshr <4 x i64> %31, splat (i64 32)
  %35 = mul nuw <4 x i64> %33, %34
  %36 = add <8 x i32> %23, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %37 = bitcast <8 x i32> %36 to <4 x i64>
  %38 = bitcast <8 x i32> %36 to <4 x i64>
  %39 = and <4 x i64> %38, splat (i64 4294967295)
  %40 = lshr <4 x i64> %37, splat (i64 32)
  %41 = mul nuw <4 x i64> %39, %40
  %42 = add <4 x i64> %35, %29
  %43 = add <4 x i64> %42, %41
  %44 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %43)
  %45 = xor i64 %44, %13
  %46 = zext i64 %45 to i128
  %47 = mul nuw i128 %46, 15485907386658061715
  %48 = lshr i128 %47, 64
  %49 = xor i128 %48, %47
  %50 = trunc i128 %49 to i64
  %51 = add nuw nsw i64 %12, 12
  %52 = icmp slt i64 %51, %9
  br i1 %52, label %11, label %53
53:
  %54 = phi i64 [ -7046029254386353131, %8 ], [ %50, %11 ]
  %55 = shl nsw i64 %9, 3
  %56 = add nsw i64 %55, %2
  %57 = sub nsw i64 %6, %9
  %58 = inttoptr i64 %56 to ptr
  %59 = load <8 x i32>, ptr %58, align 8
  %60 = shl i64 %57, 2
  %61 = and i64 %60, -8
  %62 = add i64 %56, -16
  %63 = add i64 %62, %61
  %64 = inttoptr i64 %63 to ptr
  %65 = load <8 x i32>, ptr %64, align 8
  %66 = shl i64 %6, 3
  %67 = add i64 %2, -32
  %68 = add i64 %67, %66
  %69 = inttoptr i64 %68 to ptr
  %70 = load <8 x i32>, ptr %69, align 8
  %71 = add <8 x i32> %59, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %72 = bitcast <8 x i32> %71 to <4 x i64>
  %73 = bitcast <8 x i32> %71 to <4 x i64>
  %74 = and <4 x i64> %73, splat (i64 4294967295)
  %75 = lshr <4 x i64> %72, splat (i64 32)
  %76 = mul nuw <4 x i64> %74, %75
  %77 = add <8 x i32> %65, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %78 = bitcast <8 x i32> %77 to <4 x i64>
  %79 = bitcast <8 x i32> %77 to <4 x i64>
  %80 = and <4 x i64> %79, splat (i64 4294967295)
  %81 = lshr <4 x i64> %78, splat (i64 32)
  %82 = mul nuw <4 x i64> %80, %81
  %83 = add <8 x i32> %70, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %84 = bitcast <8 x i32> %83 to <4 x i64>
  %85 = bitcast <8 x i32> %83 to <4 x i64>
  %86 = and <4 x i64> %85, splat (i64 4294967295)
  %87 = lshr <4 x i64> %84, splat (i64 32)
  %88 = mul nuw <4 x i64> %86, %87
  %89 = add <4 x i64> %82, %76
  %90 = add <4 x i64> %89, %88
  %91 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %90)
  %92 = xor i64 %91, %54
  %93 = zext i64 %92 to i128
  %94 = mul nuw i128 %93, 15485907386658061715
  %95 = lshr i128 %94, 64
  %96 = xor i128 %95, %94
  %97 = trunc i128 %96 to i64
  br label %223
98:
  %99 = add nsw i64 %6, -1
  %100 = icmp slt i64 %6, 2
  br i1 %100, label %101, label %121
101:
  %102 = phi i64 [ -7046029254386353131, %121 ], [ -7046029254386353131, %98 ], [ %151, %131 ]
  %103 = and i64 %6, 1
  %104 = icmp eq i64 %103, 0
  br i1 %104, label %111, label %105
105:
  %106 = shl i64 %99, 3
  %107 = add i64 %106, %2
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = xor i64 %109, %102
  br label %111
111:
  %112 = phi i64 [ %110, %105 ], [ %102, %101 ]
  %113 = lshr i64 %112, 32
  %114 = xor i64 %113, %112
  %115 = mul i64 %114, -2960836687051489901
  %116 = lshr i64 %115, 32
  %117 = xor i64 %116, %115
  %118 = mul i64 %117, -2960836687051489901
  %119 = lshr i64 %118, 32
  %120 = xor i64 %119, %118
  br label %223
121:
  %122 = and i64 %99, -9223372036854775807
  %123 = icmp eq i64 %122, 1
  %124 = icmp ne i64 %6, 2
  %125 = zext i1 %124 to i64
  %126 = zext i1 %123 to i64
  %127 = add nuw nsw i64 %126, %125
  %128 = icmp eq i64 %127, 0
  br i1 %128, label %101, label %129
129:
  %130 = add i64 %2, 8
  br label %131
131:
  %132 = phi i64 [ -7046029254386353131, %129 ], [ %151, %131 ]
  %133 = phi i64 [ 0, %129 ], [ %136, %131 ]
  %134 = phi i64 [ %127, %129 ], [ %135, %131 ]
  %135 = add nsw i64 %134, -1
  %136 = add nuw nsw i64 %133, 2
  %137 = shl i64 %133, 3
  %138 = add i64 %137, %2
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = xor i64 %140, -2960836687051489901
  %142 = add i64 %130, %137
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = xor i64 %144, %132
  %146 = zext i64 %141 to i128
  %147 = zext i64 %145 to i128
  %148 = mul nuw i128 %147, %146
  %149 = lshr i128 %148, 64
  %150 = xor i128 %149, %148
  %151 = trunc i128 %150 to i64
  %152 = icmp samesign ugt i64 %134, 1
  br i1 %152, label %131, label %101
153:
  %154 = getelementptr i8, ptr %0, i64 128
  %155 = load i64, ptr %154, align 8
  %156 = inttoptr i64 %155 to ptr
  %157 = tail call i64 %156(i64 %2, i64 %3)
  %158 = and i64 %157, %271
  br label %159
159:
  %160 = phi i64 [ %158, %153 ], [ %271, %269 ]
  %161 = icmp eq i64 %160, 0
  br i1 %161, label %167, label %162
162:
  %163 = getelementptr i8, ptr %0, i64 120
  %164 = load i64, ptr %163, align 8
  %165 = inttoptr i64 %164 to ptr
  %166 = tail call i64 %165(i64 %2, i64 %3, i64 %160)
  br label %167
167:
  %168 = phi i64 [ %166, %162 ], [ 0, %159 ]
  %169 = getelementptr i8, ptr %0, i64 144
  %170 = load i64, ptr %169, align 8
  %171 = and i64 %170, %168
  %172 = icmp eq i64 %171, 0
  br i1 %172, label %209, label %173
173:
  %174 = getelementptr i8, ptr %0, i64 520
  %175 = load i64, ptr %174, align 8
  %176 = load i64, ptr %238, align 8
  %177 = xor i64 %171, -1
  %178 = and i64 %176, %177
  store i64 %178, ptr %238, align 8
  br label %179
179:
  %180 = phi i64 [ %171, %173 ], [ %189, %179 ]
  %181 = tail call i64 @llvm.cttz.i64(i64 %180, i1 true)
  %182 = shl nuw nsw i64 %181, 3
  %183 = add i64 %182, %175
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = load i64, ptr %240, align 8
  %187 = tail call i64 @llvm.smin.i64(i64 %186, i64 %185)
  store i64 %187, ptr %184, align 8
  %188 = add nsw i64 %180, -1
  %189 = and i64 %188, %180
  %190 = icmp eq i64 %189, 0
  br i1 %190, label %191, label %179
191:
  store i64 0, ptr %242, align 8
  %192 = load i64, ptr %169, align 8
  %193 = load i64, ptr %238, align 8
  %194 = xor i64 %193, -1
  %195 = and i64 %192, %194
  %196 = icmp eq i64 %195, 0
  br i1 %196, label %209, label %197
197:
  %198 = phi i64 [ %205, %197 ], [ 0, %191 ]
  %199 = phi i64 [ %207, %197 ], [ %195, %191 ]
  %200 = tail call i64 @llvm.cttz.i64(i64 %199, i1 true)
  %201 = shl nuw nsw i64 %200, 3
  %202 = add i64 %201, %175
  %203 = inttoptr i64 %202 to ptr
  %204 = load i64, ptr %203, align 8
  %205 = tail call i64 @llvm.smax.i64(i64 %204, i64 %198)
  store i64 %205, ptr %242, align 8
  %206 = add nsw i64 %199, -1
  %207 = and i64 %206, %199
  %208 = icmp eq i64 %207, 0
  br i1 %208, label %209, label %197
209:
  %210 = getelementptr i8, ptr %0, i64 152
  %211 = load i64, ptr %210, align 8
  %212 = and i64 %211, %168
  %213 = icmp eq i64 %212, 0
  br i1 %213, label %219, label %214
214:
  %215 = phi i64 [ %212, %209 ], [ %221, %219 ]
  %216 = phi i64 [ 4, %209 ], [ 5, %219 ]
  %217 = tail call i64 @llvm.cttz.i64(i64 %215, i1 true)
  %218 = getelementptr i8, ptr %0, i64 576
  store i64 %217, ptr %218, align 8
  br label %273
219:
  %220 = load i64, ptr %236, align 8
  %221 = and i64 %220, %168
  %222 = icmp eq i64 %221, 0
  br i1 %222, label %273, label %214
223:
  %224 = phi i64 [ %97, %53 ], [ %120, %111 ]
  %225 = or i64 %224, 4294967296
  %226 = add i64 %225, -7046029254386353131
  %227 = lshr i64 %226, 32
  %228 = xor i64 %227, %226
  %229 = mul i64 %228, -2960836687051489901
  %230 = lshr i64 %229, 32
  %231 = xor i64 %230, %229
  %232 = mul i64 %231, -2960836687051489901
  %233 = lshr i64 %232, 32
  %234 = xor i64 %233, %232
  %235 = getelementptr i8, ptr %0, i64 368
  store i64 %234, ptr %235, align 8
  %236 = getelementptr i8, ptr %0, i64 136
  %237 = load i64, ptr %236, align 8
  %238 = getelementptr i8, ptr %0, i64 528
  %239 = load i64, ptr %238, align 8
  %240 = getelementptr i8, ptr %0, i64 376
  %241 = load i64, ptr %240, align 8
  %242 = getelementptr i8, ptr %0, i64 536
  %243 = load i64, ptr %242, align 8
  %244 = icmp slt i64 %241, %243
  br i1 %244, label %245, label %269
245:
  %246 = getelementptr i8, ptr %0, i64 144
  %247 = load i64, ptr %246, align 8
  %248 = xor i64 %239, -1
  %249 = and i64 %247, %248
  %250 = icmp eq i64 %249, 0
  br i1 %250, label %269, label %251
251:
  %252 = getelementptr i8, ptr %0, i64 520
  %253 = load i64, ptr %252, align 8
  br label %254
254:
  %255 = phi i64 [ %249, %251 ], [ %267, %254 ]
  %256 = phi i64 [ %239, %251 ], [ %265, %254 ]
  %257 = tail call i64 @llvm.cttz.i64(i64 %255, i1 true)
  %258 = shl nuw nsw i64 %257, 3
  %259 = add i64 %258, %253
  %260 = inttoptr i64 %259 to ptr
  %261 = load i64, ptr %260, align 8
  %262 = icmp slt i64 %241, %261
  %263 = zext i1 %262 to i64
  %264 = shl nuw i64 %263, %257
  %265 = or i64 %264, %256
  %266 = add nsw i64 %255, -1
  %267 = and i64 %266, %255
  %268 = icmp eq i64 %267, 0
  br i1 %268, label %269, label %254
269:
  %270 = phi i64 [ %239, %245 ], [ %239, %223 ], [ %265, %254 ]
  %271 = or i64 %270, %237
  %272 = icmp eq i64 %3, 0
  br i1 %272, label %159, label %153
273:
  %274 = phi i64 [ 0, %219 ], [ %216, %214 ]
  ret i64 %274
}
define i64 @describe_bits(ptr readonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp eq i64 %3, 0
  br i1 %5, label %161, label %6
6:
  %7 = getelementptr i8, ptr %0, i64 96
  %8 = getelementptr i8, ptr %0, i64 88
  %9 = getelementptr i8, ptr %0, i64 336
  br label %13
10:
  %11 = phi i64 [ %14, %13 ], [ %82, %81 ]
  %12 = icmp eq i64 %18, 0
  br i1 %12, label %161, label %13
13:
  %14 = phi i64 [ 0, %6 ], [ %11, %10 ]
  %15 = phi i64 [ %3, %6 ], [ %18, %10 ]
  %16 = tail call i64 @llvm.cttz.i64(i64 %15, i1 true)
  %17 = add nsw i64 %15, -1
  %18 = and i64 %17, %15
  %19 = load i64, ptr %7, align 8
  %20 = shl nuw nsw i64 %16, 3
  %21 = add i64 %20, %19
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add i64 %21, 8
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = sub i64 %26, %23
  %28 = icmp slt i64 %27, 1
  br i1 %28, label %10, label %29
29:
  %30 = shl nuw nsw i64 %16, 4
  br label %84
31:
  %32 = shl i64 %102, 3
  %33 = add i64 %32, %2
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = add i64 %92, 16
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = lshr i64 %35, %38
  %40 = sub nsw i64 64, %105
  %41 = lshr i64 -1, %40
  %42 = and i64 %39, %41
  br label %107
43:
  %44 = lshr i64 %105, 6
  br label %67
45:
  %46 = add i64 %68, -7046029254386353131
  %47 = lshr i64 %46, 32
  %48 = xor i64 %47, %46
  %49 = mul i64 %48, -2960836687051489901
  %50 = lshr i64 %49, 32
  %51 = xor i64 %50, %49
  %52 = mul i64 %51, -2960836687051489901
  %53 = lshr i64 %52, 32
  %54 = xor i64 %53, %52
  br label %55
55:
  %56 = phi i64 [ %54, %45 ], [ 0, %67 ]
  %57 = shl i64 %70, 3
  %58 = add i64 %57, %2
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = sub nsw i64 %70, %102
  %62 = shl nsw i64 %61, 1
  %63 = or disjoint i64 %62, 1
  %64 = mul nsw i64 %60, %63
  %65 = add nsw i64 %64, %56
  %66 = icmp samesign ugt i64 %69, 1
  br i1 %66, label %67, label %107
67:
  %68 = phi i64 [ %65, %55 ], [ 0, %43 ]
  %69 = phi i64 [ %71, %55 ], [ %44, %43 ]
  %70 = phi i64 [ %72, %55 ], [ %102, %43 ]
  %71 = add nsw i64 %69, -1
  %72 = add i64 %70, 1
  %73 = icmp eq i64 %68, 0
  br i1 %73, label %55, label %45
74:
  %75 = phi i64 [ %108, %114 ], [ %139, %136 ]
  %76 = phi i64 [ %85, %114 ], [ %137, %136 ]
  %77 = icmp eq i64 %76, 4096
  br i1 %77, label %136, label %116
78:
  br i1 %112, label %81, label %79
79:
  %80 = icmp eq i64 %85, 4096
  br i1 %80, label %81, label %141
81:
  %82 = phi i64 [ 4096, %79 ], [ %85, %78 ], [ %160, %141 ], [ %85, %113 ], [ %137, %136 ]
  %83 = icmp sgt i64 %86, 1
  br i1 %83, label %84, label %10
84:
  %85 = phi i64 [ %14, %29 ], [ %82, %81 ]
  %86 = phi i64 [ %27, %29 ], [ %88, %81 ]
  %87 = phi i64 [ %23, %29 ], [ %89, %81 ]
  %88 = add nsw i64 %86, -1
  %89 = add i64 %87, 1
  %90 = mul nsw i64 %87, 48
  %91 = load i64, ptr %8, align 8
  %92 = add nsw i64 %91, %90
  %93 = add i64 %92, 32
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = or i64 %95, %30
  %97 = add i64 %92, 40
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = add i64 %92, 8
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = add i64 %92, 24
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = icmp slt i64 %105, 65
  br i1 %106, label %31, label %43
107:
  %108 = phi i64 [ %42, %31 ], [ %65, %55 ]
  %109 = inttoptr i64 %92 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = icmp eq i64 %110, 1
  %112 = icmp eq i64 %108, 0
  br i1 %111, label %113, label %78
113:
  br i1 %112, label %81, label %114
114:
  %115 = add i64 %99, -7046029254386353131
  br label %74
116:
  %117 = tail call i64 @llvm.cttz.i64(i64 %75, i1 true)
  %118 = add i64 %115, %117
  %119 = lshr i64 %118, 32
  %120 = xor i64 %119, %118
  %121 = mul i64 %120, -2960836687051489901
  %122 = lshr i64 %121, 32
  %123 = xor i64 %122, %121
  %124 = mul i64 %123, -2960836687051489901
  %125 = lshr i64 %124, 32
  %126 = xor i64 %125, %124
  %127 = load i64, ptr %9, align 8
  %128 = shl i64 %76, 4
  %129 = add i64 %127, %128
  %130 = inttoptr i64 %129 to ptr
  store i64 %96, ptr %130, align 8
  %131 = load i64, ptr %9, align 8
  %132 = or disjoint i64 %128, 8
  %133 = add i64 %132, %131
  %134 = inttoptr i64 %133 to ptr
  store i64 %126, ptr %134, align 8
  %135 = add nsw i64 %76, 1
  br label %136
136:
  %137 = phi i64 [ %135, %116 ], [ 4096, %74 ]
  %138 = add nsw i64 %75, -1
  %139 = and i64 %138, %75
  %140 = icmp eq i64 %139, 0
  br i1 %140, label %81, label %74
141:
  %142 = add i64 %99, -7046029254386353131
  %143 = add i64 %142, %108
  %144 = lshr i64 %143, 32
  %145 = xor i64 %144, %143
  %146 = mul i64 %145, -2960836687051489901
  %147 = lshr i64 %146, 32
  %148 = xor i64 %147, %146
  %149 = mul i64 %148, -2960836687051489901
  %150 = lshr i64 %149, 32
  %151 = xor i64 %150, %149
  %152 = load i64, ptr %9, align 8
  %153 = shl i64 %85, 4
  %154 = add i64 %152, %153
  %155 = inttoptr i64 %154 to ptr
  store i64 %96, ptr %155, align 8
  %156 = load i64, ptr %9, align 8
  %157 = or disjoint i64 %153, 8
  %158 = add i64 %157, %156
  %159 = inttoptr i64 %158 to ptr
  store i64 %151, ptr %159, align 8
  %160 = add nsw i64 %85, 1
  br label %81
161:
  %162 = phi i64 [ 0, %4 ], [ %11, %10 ]
  ret i64 %162
}
define i64 @compare_bits(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 176
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %0, i64 32
  %8 = load i64, ptr %7, align 8
  %9 = icmp slt i64 %8, 1
  br i1 %9, label %68, label %10
10:
  %11 = add i64 %6, 8
  %12 = getelementptr i8, ptr %0, i64 168
  br label %30
13:
  %14 = add i64 %35, %6
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %11, %35
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = sub i64 %19, %16
  %21 = icmp slt i64 %20, 1
  br i1 %21, label %26, label %22
22:
  %23 = load i64, ptr %12, align 8
  %24 = add i64 %23, 8
  %25 = add i64 %23, 16
  br label %44
26:
  %27 = phi i64 [ %31, %30 ], [ %31, %13 ], [ %61, %44 ]
  %28 = phi i64 [ %32, %30 ], [ %32, %13 ], [ %66, %44 ]
  %29 = icmp eq i64 %34, %8
  br i1 %29, label %68, label %30
30:
  %31 = phi i64 [ 0, %10 ], [ %27, %26 ]
  %32 = phi i64 [ 0, %10 ], [ %28, %26 ]
  %33 = phi i64 [ 0, %10 ], [ %34, %26 ]
  %34 = add nuw nsw i64 %33, 1
  %35 = shl i64 %33, 3
  %36 = add i64 %35, %2
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = add i64 %35, %3
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = xor i64 %41, %38
  %43 = icmp eq i64 %38, %41
  br i1 %43, label %26, label %13
44:
  %45 = phi i64 [ %32, %22 ], [ %66, %44 ]
  %46 = phi i64 [ %31, %22 ], [ %61, %44 ]
  %47 = phi i64 [ %20, %22 ], [ %49, %44 ]
  %48 = phi i64 [ %16, %22 ], [ %50, %44 ]
  %49 = add nsw i64 %47, -1
  %50 = add i64 %48, 1
  %51 = mul i64 %48, 24
  %52 = add i64 %51, %23
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = and i64 %54, %42
  %56 = icmp eq i64 %55, 0
  %57 = add i64 %24, %51
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = select i1 %56, i64 0, i64 %59
  %61 = or i64 %60, %46
  %62 = add i64 %25, %51
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = select i1 %56, i64 0, i64 %64
  %66 = or i64 %65, %45
  %67 = icmp samesign ugt i64 %47, 1
  br i1 %67, label %44, label %26
68:
  %69 = phi i64 [ 0, %4 ], [ %28, %26 ]
  %70 = phi i64 [ 0, %4 ], [ %27, %26 ]
  %71 = getelementptr i8, ptr %0, i64 328
  store i64 %70, ptr %71, align 8
  ret i64 %69
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
