; made from 0ec61035e4c96475e6ea2ed9ddca85ab21e49d8f7505ebd9893c7df24787a59f
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define noundef i64 @begin_run(ptr initializes((344, 352), (424, 432), (440, 448), (496, 504)) %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 344
  store i64 %2, ptr %4, align 8
  %5 = getelementptr i8, ptr %0, i64 248
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %6, -7046029254386353131
  %8 = lshr i64 %7, 32
  %9 = xor i64 %8, %7
  %10 = mul i64 %9, -2960836687051489901
  %11 = lshr i64 %10, 32
  %12 = xor i64 %11, %10
  %13 = mul i64 %12, -2960836687051489901
  %14 = lshr i64 %13, 32
  %15 = xor i64 %14, %13
  %16 = add i64 %2, -7046029254386353131
  %17 = add i64 %16, %15
  %18 = lshr i64 %17, 32
  %19 = xor i64 %18, %17
  %20 = mul i64 %19, -2960836687051489901
  %21 = lshr i64 %20, 32
  %22 = xor i64 %21, %20
  %23 = mul i64 %22, -2960836687051489901
  %24 = lshr i64 %23, 32
  %25 = xor i64 %24, %23
  %26 = getelementptr i8, ptr %0, i64 424
  store i64 %25, ptr %26, align 8
  %27 = getelementptr i8, ptr %0, i64 440
  store i64 0, ptr %27, align 8
  %28 = getelementptr i8, ptr %0, i64 496
  store i64 %2, ptr %28, align 8
  %29 = getelementptr i8, ptr %0, i64 72
  %30 = load i64, ptr %29, align 8
  %31 = icmp slt i64 %30, 1
  br i1 %31, label %34, label %32
32:
  %33 = getelementptr i8, ptr %0, i64 464
  br label %38
34:
  %35 = getelementptr i8, ptr %0, i64 456
  br label %46
36:
  %37 = icmp eq i64 %48, 4
  br i1 %37, label %75, label %46
38:
  %39 = phi i64 [ 0, %32 ], [ %40, %38 ]
  %40 = add nuw nsw i64 %39, 1
  %41 = shl i64 %39, 3
  %42 = load i64, ptr %33, align 8
  %43 = add i64 %42, %41
  %44 = inttoptr i64 %43 to ptr
  store i64 0, ptr %44, align 8
  %45 = icmp eq i64 %40, %30
  br i1 %45, label %34, label %38
46:
  %47 = phi i64 [ 0, %34 ], [ %48, %36 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = mul nuw nsw i64 %47, 114720
  %50 = load i64, ptr %35, align 8
  %51 = add nsw i64 %50, %49
  %52 = add i64 %51, 16
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = icmp slt i64 %54, 1
  br i1 %55, label %67, label %56
56:
  %57 = add i64 %51, 32
  br label %58
58:
  %59 = phi i64 [ 0, %56 ], [ %60, %58 ]
  %60 = add nuw nsw i64 %59, 1
  %61 = shl i64 %59, 3
  %62 = add i64 %57, %61
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = inttoptr i64 %64 to ptr
  store i64 0, ptr %65, align 8
  %66 = icmp eq i64 %60, %54
  br i1 %66, label %67, label %58
67:
  br label %68
68:
  %69 = phi i64 [ %70, %68 ], [ 0, %67 ]
  %70 = add nuw nsw i64 %69, 1
  %71 = shl i64 %69, 3
  %72 = add i64 %71, %51
  %73 = inttoptr i64 %72 to ptr
  store i64 0, ptr %73, align 8
  %74 = icmp eq i64 %70, 4
  br i1 %74, label %36, label %68
75:
  ret i64 0
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @continue_run(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 272
  %5 = getelementptr i8, ptr %0, i64 344
  %6 = load i64, ptr %5, align 8
  %7 = icmp slt i64 %6, %2
  br i1 %7, label %8, label %1316
8:
  %9 = getelementptr i8, ptr %0, i64 416
  %10 = getelementptr i8, ptr %0, i64 424
  %11 = getelementptr i8, ptr %0, i64 456
  %12 = getelementptr i8, ptr %0, i64 496
  %13 = getelementptr i8, ptr %0, i64 552
  %14 = getelementptr i8, ptr %0, i64 72
  %15 = getelementptr i8, ptr %0, i64 104
  %16 = getelementptr i8, ptr %0, i64 464
  %17 = getelementptr i8, ptr %0, i64 568
  %18 = getelementptr i8, ptr %0, i64 432
  %19 = getelementptr i8, ptr %0, i64 32
  %20 = getelementptr i8, ptr %0, i64 64
  %21 = getelementptr i8, ptr %0, i64 352
  %22 = getelementptr i8, ptr %0, i64 376
  %23 = getelementptr i8, ptr %0, i64 56
  %24 = getelementptr i8, ptr %0, i64 264
  %25 = getelementptr i8, ptr %0, i64 392
  %26 = getelementptr i8, ptr %0, i64 40
  %27 = getelementptr i8, ptr %0, i64 408
  %28 = getelementptr i8, ptr %0, i64 384
  %29 = getelementptr i8, ptr %0, i64 400
  %30 = getelementptr i8, ptr %0, i64 8
  %31 = ptrtoint ptr %0 to i64
  %32 = getelementptr i8, ptr %0, i64 280
  %33 = getelementptr i8, ptr %0, i64 368
  %34 = getelementptr i8, ptr %0, i64 544
  %35 = getelementptr i8, ptr %0, i64 256
  %36 = getelementptr i8, ptr %0, i64 24
  %37 = getelementptr i8, ptr %0, i64 328
  %38 = getelementptr i8, ptr %0, i64 80
  %39 = getelementptr i8, ptr %0, i64 472
  %40 = getelementptr i8, ptr %0, i64 480
  %41 = getelementptr i8, ptr %0, i64 16
  %42 = getelementptr i8, ptr %0, i64 336
  %43 = getelementptr i8, ptr %0, i64 488
  %44 = getelementptr i8, ptr %0, i64 440
  %45 = getelementptr i8, ptr %0, i64 448
  %46 = getelementptr i8, ptr %0, i64 312
  %47 = getelementptr i8, ptr %0, i64 288
  %48 = getelementptr i8, ptr %0, i64 320
  %49 = getelementptr i8, ptr %0, i64 360
  %50 = getelementptr i8, ptr %0, i64 504
  %51 = getelementptr i8, ptr %0, i64 560
  br label %52
52:
  %53 = phi i64 [ %6, %8 ], [ %1314, %1312 ]
  %54 = load i64, ptr %9, align 8
  %55 = load i64, ptr %10, align 8
  %56 = add nsw i64 %55, -7046029254386353131
  store i64 %56, ptr %10, align 8
  %57 = add i64 %55, 4354685564936845354
  %58 = lshr i64 %57, 32
  %59 = xor i64 %58, %57
  %60 = mul i64 %59, -2960836687051489901
  %61 = lshr i64 %60, 32
  %62 = xor i64 %61, %60
  %63 = mul i64 %62, -2960836687051489901
  %64 = lshr i64 %63, 62
  %65 = load i64, ptr %11, align 8
  %66 = mul nuw nsw i64 %64, 114720
  %67 = add nsw i64 %66, %65
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = add i64 %67, 8
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = or i64 %72, %69
  %74 = icmp eq i64 %73, 0
  br i1 %74, label %75, label %214
75:
  %76 = load i64, ptr %12, align 8
  %77 = add nsw i64 %76, 32
  %78 = icmp slt i64 %53, %77
  br i1 %78, label %214, label %79
79:
  %80 = load i64, ptr %13, align 8
  %81 = add i64 %55, -2691343689449507777
  store i64 %81, ptr %10, align 8
  %82 = load i64, ptr %14, align 8
  %83 = icmp eq i64 %82, 0
  br i1 %83, label %191, label %84
84:
  %85 = shl nsw i64 -1, %82
  %86 = xor i64 %85, -1
  %87 = lshr i64 %81, 32
  %88 = xor i64 %87, %81
  %89 = mul i64 %88, -2960836687051489901
  %90 = lshr i64 %89, 32
  %91 = xor i64 %90, %89
  %92 = mul i64 %91, -2960836687051489901
  %93 = lshr i64 %92, 62
  %94 = or disjoint i64 %93, 4
  %95 = mul nsw i64 %80, %94
  %96 = ashr i64 %95, 3
  %97 = add i64 %55, 8709371129873690708
  %98 = lshr i64 %97, 32
  %99 = xor i64 %98, %97
  %100 = mul i64 %99, -2960836687051489901
  %101 = lshr i64 %100, 32
  %102 = xor i64 %101, %100
  %103 = mul i64 %102, -2960836687051489901
  %104 = lshr i64 %103, 32
  %105 = mul nuw nsw i64 %104, 5
  %106 = lshr i64 %105, 32
  %107 = ashr i64 %96, %106
  br label %108
108:
  %109 = phi i64 [ %149, %209 ], [ %86, %84 ]
  %110 = phi i1 [ %212, %209 ], [ false, %84 ]
  %111 = phi i64 [ %210, %209 ], [ 0, %84 ]
  %112 = phi i64 [ %211, %209 ], [ %107, %84 ]
  %113 = load i64, ptr %14, align 8
  %114 = load i64, ptr %10, align 8
  br label %115
115:
  %116 = phi i64 [ %114, %108 ], [ %145, %144 ]
  %117 = add nsw i64 %116, -7046029254386353131
  %118 = add i64 %116, 4354685564936845354
  %119 = lshr i64 %118, 32
  %120 = xor i64 %119, %118
  %121 = mul i64 %120, -2960836687051489901
  %122 = lshr i64 %121, 32
  %123 = xor i64 %122, %121
  %124 = mul i64 %123, -2960836687051489901
  %125 = lshr i64 %124, 32
  %126 = mul i64 %125, %113
  %127 = lshr i64 %126, 32
  %128 = shl nuw i64 1, %127
  %129 = and i64 %128, %109
  %130 = icmp eq i64 %129, 0
  br i1 %130, label %144, label %131
131:
  %132 = load i64, ptr %15, align 8
  %133 = and i64 %132, %128
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %135, label %146
135:
  %136 = add i64 %116, -2691343689449507777
  %137 = lshr i64 %136, 32
  %138 = xor i64 %137, %136
  %139 = mul i64 %138, -2960836687051489901
  %140 = lshr i64 %139, 32
  %141 = xor i64 %140, %139
  %142 = mul i64 %141, -2960836687051489901
  %143 = icmp sgt i64 %142, -1
  br i1 %143, label %146, label %144
144:
  %145 = phi i64 [ %118, %135 ], [ %117, %115 ]
  br label %115
146:
  %147 = phi i64 [ %118, %135 ], [ %117, %131 ]
  %148 = xor i64 %128, -1
  %149 = and i64 %109, %148
  %150 = add nsw i64 %147, -7046029254386353131
  store i64 %150, ptr %10, align 8
  %151 = add i64 %147, 4354685564936845354
  %152 = lshr i64 %151, 32
  %153 = xor i64 %152, %151
  %154 = mul i64 %153, -2960836687051489901
  %155 = lshr i64 %154, 32
  %156 = xor i64 %155, %154
  %157 = mul i64 %156, -2960836687051489901
  %158 = icmp ult i64 %157, 3689348818177884160
  %159 = load i64, ptr %16, align 8
  %160 = shl nuw nsw i64 %127, 3
  %161 = add i64 %159, %160
  %162 = inttoptr i64 %161 to ptr
  %163 = load i64, ptr %162, align 8
  %164 = zext i1 %158 to i64
  %165 = ashr i64 %163, %164
  %166 = icmp sgt i64 %165, %112
  br i1 %166, label %176, label %167
167:
  %168 = select i1 %158, i64 8, i64 0
  %169 = sub nsw i64 %112, %165
  %170 = icmp ne i64 %165, 0
  %171 = or i1 %110, %170
  %172 = add i64 %168, %67
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = or i64 %174, %128
  store i64 %175, ptr %173, align 8
  br label %209
176:
  %177 = icmp eq i64 %111, 0
  %178 = select i1 %177, i64 %128, i64 %111
  br label %209
179:
  %180 = load i64, ptr %10, align 8
  br i1 %212, label %181, label %191
181:
  %182 = add nsw i64 %180, -7046029254386353131
  store i64 %182, ptr %10, align 8
  %183 = add i64 %180, 4354685564936845354
  %184 = lshr i64 %183, 32
  %185 = xor i64 %184, %183
  %186 = mul i64 %185, -2960836687051489901
  %187 = lshr i64 %186, 32
  %188 = xor i64 %187, %186
  %189 = mul i64 %188, -2960836687051489901
  %190 = icmp ult i64 %189, 3689348818177884160
  br i1 %190, label %191, label %214
191:
  %192 = phi i64 [ %210, %181 ], [ %210, %179 ], [ 0, %79 ]
  %193 = phi i64 [ %182, %181 ], [ %180, %179 ], [ %81, %79 ]
  %194 = add nsw i64 %193, -7046029254386353131
  store i64 %194, ptr %10, align 8
  %195 = add i64 %193, 4354685564936845354
  %196 = lshr i64 %195, 32
  %197 = xor i64 %196, %195
  %198 = mul i64 %197, -2960836687051489901
  %199 = lshr i64 %198, 32
  %200 = xor i64 %199, %198
  %201 = mul i64 %200, -2960836687051489901
  %202 = icmp ult i64 %201, 6148914694099828736
  %203 = select i1 %202, i64 8, i64 0
  %204 = add i64 %203, %67
  %205 = inttoptr i64 %204 to ptr
  %206 = load i64, ptr %205, align 8
  %207 = or i64 %206, %192
  store i64 %207, ptr %205, align 8
  %208 = load i64, ptr %10, align 8
  br label %214
209:
  %210 = phi i64 [ %111, %167 ], [ %178, %176 ]
  %211 = phi i64 [ %169, %167 ], [ %112, %176 ]
  %212 = phi i1 [ %171, %167 ], [ %110, %176 ]
  %213 = icmp eq i64 %149, 0
  br i1 %213, label %179, label %108
214:
  %215 = phi i64 [ %208, %191 ], [ %182, %181 ], [ %56, %75 ], [ %56, %52 ]
  %216 = add i64 %67, 16
  %217 = inttoptr i64 %216 to ptr
  %218 = load i64, ptr %217, align 8
  %219 = icmp eq i64 %218, 0
  br i1 %219, label %328, label %220
220:
  %221 = add nsw i64 %215, -7046029254386353131
  %222 = add i64 %215, 4354685564936845354
  %223 = lshr i64 %222, 32
  %224 = xor i64 %223, %222
  %225 = mul i64 %224, -2960836687051489901
  %226 = lshr i64 %225, 32
  %227 = xor i64 %226, %225
  %228 = mul i64 %227, -2960836687051489901
  %229 = icmp ult i64 %228, 576460752303423488
  br i1 %229, label %328, label %230
230:
  %231 = add nsw i64 %215, -2691343689449507777
  %232 = lshr i64 %231, 32
  %233 = xor i64 %232, %231
  %234 = mul i64 %233, -2960836687051489901
  %235 = lshr i64 %234, 32
  %236 = xor i64 %235, %234
  %237 = mul i64 %236, -2960836687051489901
  %238 = lshr i64 %237, 61
  %239 = shl nuw nsw i64 1, %238
  %240 = add i64 %67, 32
  br label %262
241:
  %242 = add i64 %281, 16
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = add i64 %263, 16
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 8
  %248 = icmp slt i64 %244, %247
  br i1 %248, label %249, label %259
249:
  br label %259
250:
  %251 = add i64 %260, 16
  %252 = inttoptr i64 %251 to ptr
  %253 = load i64, ptr %252, align 8
  %254 = add nsw i64 %253, 1
  store i64 %254, ptr %252, align 8
  %255 = add i64 %260, 8
  %256 = inttoptr i64 %255 to ptr
  %257 = load i64, ptr %256, align 8
  %258 = load i64, ptr %10, align 8
  br label %328
259:
  %260 = phi i64 [ %281, %249 ], [ %263, %241 ]
  %261 = icmp samesign ugt i64 %264, 1
  br i1 %261, label %262, label %250
262:
  %263 = phi i64 [ 0, %230 ], [ %260, %259 ]
  %264 = phi i64 [ %239, %230 ], [ %266, %259 ]
  %265 = phi i64 [ %222, %230 ], [ %267, %259 ]
  %266 = add nsw i64 %264, -1
  %267 = add nsw i64 %265, -7046029254386353131
  store i64 %267, ptr %10, align 8
  %268 = add i64 %265, 4354685564936845354
  %269 = lshr i64 %268, 32
  %270 = xor i64 %269, %268
  %271 = mul i64 %270, -2960836687051489901
  %272 = lshr i64 %271, 32
  %273 = xor i64 %272, %271
  %274 = mul i64 %273, -2960836687051489901
  %275 = lshr i64 %274, 32
  %276 = mul i64 %275, %218
  %277 = lshr i64 %276, 29
  %278 = and i64 %277, 34359738360
  %279 = add i64 %240, %278
  %280 = inttoptr i64 %279 to ptr
  %281 = load i64, ptr %280, align 8
  %282 = icmp eq i64 %263, 0
  br i1 %282, label %249, label %241
283:
  %284 = load i64, ptr %20, align 8
  %285 = load i64, ptr %10, align 8
  %286 = add nsw i64 %285, -7046029254386353131
  store i64 %286, ptr %10, align 8
  %287 = add i64 %285, 4354685564936845354
  %288 = lshr i64 %287, 32
  %289 = xor i64 %288, %287
  %290 = mul i64 %289, -2960836687051489901
  %291 = lshr i64 %290, 32
  %292 = xor i64 %291, %290
  %293 = mul i64 %292, -2960836687051489901
  %294 = lshr i64 %293, 32
  %295 = mul i64 %294, %284
  %296 = lshr i64 %295, 32
  %297 = xor i64 %296, -1
  br label %321
298:
  %299 = load i64, ptr %17, align 8
  %300 = add nsw i64 %299, 1
  store i64 %300, ptr %17, align 8
  %301 = load i64, ptr %10, align 8
  %302 = add nsw i64 %301, -7046029254386353131
  store i64 %302, ptr %10, align 8
  %303 = add i64 %301, 4354685564936845354
  %304 = lshr i64 %303, 32
  %305 = xor i64 %304, %303
  %306 = mul i64 %305, -2960836687051489901
  %307 = lshr i64 %306, 32
  %308 = xor i64 %307, %306
  %309 = mul i64 %308, -2960836687051489901
  %310 = icmp ult i64 %309, 4611686018427387904
  br i1 %310, label %311, label %321
311:
  %312 = load i64, ptr %18, align 8
  %313 = shl nsw i64 %330, 3
  %314 = load i64, ptr %19, align 8
  %315 = add nsw i64 %314, 4
  %316 = mul nsw i64 %313, %315
  %317 = add i64 %312, 16
  %318 = add i64 %317, %316
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  store i64 %320, ptr %355, align 8
  br label %321
321:
  %322 = phi i64 [ %297, %283 ], [ %330, %311 ], [ %330, %298 ]
  %323 = inttoptr i64 %54 to ptr
  store i64 %322, ptr %323, align 8
  %324 = load i64, ptr %9, align 8
  %325 = inttoptr i64 %324 to ptr
  %326 = load i64, ptr %325, align 8
  %327 = icmp slt i64 %326, 0
  br i1 %327, label %999, label %1042
328:
  %329 = phi i64 [ %258, %250 ], [ %221, %220 ], [ %215, %214 ]
  %330 = phi i64 [ %257, %250 ], [ -1, %220 ], [ -1, %214 ]
  %331 = add nsw i64 %329, -7046029254386353131
  store i64 %331, ptr %10, align 8
  %332 = add i64 %329, 4354685564936845354
  %333 = lshr i64 %332, 32
  %334 = xor i64 %333, %332
  %335 = mul i64 %334, -2960836687051489901
  %336 = lshr i64 %335, 32
  %337 = xor i64 %336, %335
  %338 = mul i64 %337, -2960836687051489901
  %339 = lshr i64 %338, 32
  %340 = xor i64 %339, %338
  %341 = add i64 %54, 8
  %342 = inttoptr i64 %341 to ptr
  store i64 %340, ptr %342, align 8
  %343 = load i64, ptr %10, align 8
  %344 = add nsw i64 %343, -7046029254386353131
  store i64 %344, ptr %10, align 8
  %345 = add i64 %343, 4354685564936845354
  %346 = lshr i64 %345, 32
  %347 = xor i64 %346, %345
  %348 = mul i64 %347, -2960836687051489901
  %349 = lshr i64 %348, 32
  %350 = xor i64 %349, %348
  %351 = mul i64 %350, -2960836687051489901
  %352 = lshr i64 %351, 32
  %353 = xor i64 %352, %351
  %354 = add i64 %54, 16
  %355 = inttoptr i64 %354 to ptr
  store i64 %353, ptr %355, align 8
  %356 = icmp slt i64 %330, 0
  br i1 %356, label %283, label %298
357:
  %358 = phi i64 [ %1281, %1278 ], [ 0, %1275 ]
  %359 = phi i64 [ %848, %1278 ], [ %1276, %1275 ]
  %360 = load i64, ptr %33, align 8
  %361 = ashr i64 %360, 12
  %362 = or i64 %361, 281474976710656
  %363 = tail call i64 @llvm.cttz.i64(i64 %362, i1 true)
  %364 = add nuw nsw i64 %363, 1
  %365 = load i64, ptr %34, align 8
  %366 = shl i64 %360, 3
  %367 = and i64 %366, 32760
  %368 = add i64 %367, %365
  %369 = inttoptr i64 %368 to ptr
  %370 = load i64, ptr %369, align 8
  %371 = tail call i64 @llvm.smax.i64(i64 %370, i64 %364)
  store i64 %371, ptr %369, align 8
  %372 = load i64, ptr %22, align 8
  %373 = load i64, ptr %35, align 8
  %374 = icmp eq i64 %372, %373
  %375 = icmp eq i64 %372, %359
  %376 = select i1 %374, i1 true, i1 %375
  br i1 %376, label %1312, label %377
377:
  %378 = load i64, ptr %21, align 8
  %379 = load i64, ptr %0, align 8
  %380 = inttoptr i64 %379 to ptr
  %381 = tail call i64 %380(i64 %31, i64 %1, i64 %378)
  %382 = load i64, ptr %32, align 8
  %383 = inttoptr i64 %382 to ptr
  %384 = load i64, ptr %383, align 8
  %385 = icmp eq i64 %384, 0
  %386 = select i1 %385, i64 %381, i64 1
  %387 = icmp eq i64 %386, 0
  br i1 %387, label %388, label %1305
388:
  %389 = icmp eq i64 %358, 0
  br i1 %389, label %411, label %390
390:
  %391 = load i64, ptr %21, align 8
  %392 = load i64, ptr %36, align 8
  %393 = inttoptr i64 %392 to ptr
  %394 = tail call i64 %393(i64 %31, i64 %1, i64 %391, i64 %358)
  %395 = load i64, ptr %37, align 8
  %396 = icmp eq i64 %395, 0
  br i1 %396, label %415, label %397
397:
  %398 = phi i64 [ %407, %397 ], [ %395, %390 ]
  %399 = load i64, ptr %16, align 8
  %400 = tail call i64 @llvm.cttz.i64(i64 %398, i1 true)
  %401 = shl nuw nsw i64 %400, 3
  %402 = add i64 %401, %399
  %403 = inttoptr i64 %402 to ptr
  %404 = load i64, ptr %403, align 8
  %405 = add nsw i64 %404, 1
  store i64 %405, ptr %403, align 8
  %406 = add nsw i64 %398, -1
  %407 = and i64 %406, %398
  %408 = icmp eq i64 %407, 0
  br i1 %408, label %409, label %397
409:
  %410 = load i64, ptr %37, align 8
  br label %415
411:
  %412 = load i64, ptr %14, align 8
  %413 = shl nsw i64 -1, %412
  %414 = xor i64 %413, -1
  br label %415
415:
  %416 = phi i64 [ %414, %411 ], [ %410, %409 ], [ 0, %390 ]
  %417 = load i64, ptr %11, align 8
  br label %491
418:
  %419 = and i64 %503, %416
  %420 = icmp eq i64 %419, 0
  br i1 %420, label %432, label %421
421:
  %422 = phi i64 [ %430, %428 ], [ %419, %418 ]
  %423 = load i64, ptr %38, align 8
  %424 = icmp slt i64 %423, 1
  br i1 %424, label %428, label %425
425:
  %426 = tail call i64 @llvm.cttz.i64(i64 %422, i1 true)
  %427 = shl nuw nsw i64 %426, 7
  br label %438
428:
  %429 = add nsw i64 %422, -1
  %430 = and i64 %429, %422
  %431 = icmp eq i64 %430, 0
  br i1 %431, label %432, label %421
432:
  %433 = load i64, ptr %21, align 8
  %434 = load i64, ptr %41, align 8
  %435 = inttoptr i64 %434 to ptr
  %436 = tail call i64 %435(i64 %31, i64 %1, i64 %433, i64 %419)
  %437 = icmp slt i64 %436, 1
  br i1 %437, label %484, label %450
438:
  %439 = phi i64 [ 0, %425 ], [ %440, %438 ]
  %440 = add nuw nsw i64 %439, 1
  %441 = shl i64 %439, 3
  %442 = load i64, ptr %39, align 8
  %443 = or i64 %441, %427
  %444 = add i64 %443, %442
  %445 = inttoptr i64 %444 to ptr
  store i64 0, ptr %445, align 8
  %446 = load i64, ptr %40, align 8
  %447 = add i64 %446, %443
  %448 = inttoptr i64 %447 to ptr
  store i64 0, ptr %448, align 8
  %449 = icmp eq i64 %440, %423
  br i1 %449, label %428, label %438
450:
  %451 = phi i64 [ %452, %450 ], [ 0, %432 ]
  %452 = add nuw nsw i64 %451, 1
  %453 = shl i64 %451, 4
  %454 = load i64, ptr %42, align 8
  %455 = add i64 %454, %453
  %456 = inttoptr i64 %455 to ptr
  %457 = load i64, ptr %456, align 8
  %458 = load i64, ptr %39, align 8
  %459 = shl i64 %457, 3
  %460 = add i64 %458, %459
  %461 = inttoptr i64 %460 to ptr
  %462 = load i64, ptr %461, align 8
  %463 = or disjoint i64 %453, 8
  %464 = add i64 %463, %454
  %465 = inttoptr i64 %464 to ptr
  %466 = load i64, ptr %465, align 8
  %467 = add nsw i64 %466, %462
  store i64 %467, ptr %461, align 8
  %468 = load i64, ptr %40, align 8
  %469 = add i64 %468, %459
  %470 = inttoptr i64 %469 to ptr
  %471 = load i64, ptr %470, align 8
  %472 = ashr i64 %457, 4
  %473 = add nsw i64 %472, -7046029254386353131
  %474 = lshr i64 %473, 32
  %475 = xor i64 %474, %473
  %476 = mul i64 %475, -2960836687051489901
  %477 = lshr i64 %476, 32
  %478 = xor i64 %477, %476
  %479 = mul i64 %478, -2960836687051489901
  %480 = lshr i64 %479, 32
  %481 = xor i64 %480, %479
  %482 = add nsw i64 %481, %471
  store i64 %482, ptr %470, align 8
  %483 = icmp eq i64 %436, %452
  br i1 %483, label %484, label %450
484:
  br label %505
485:
  %486 = load i64, ptr %38, align 8
  %487 = icmp slt i64 %486, 1
  br i1 %487, label %522, label %558
488:
  %489 = phi i1 [ %843, %841 ], [ %506, %505 ]
  %490 = icmp eq i64 %508, 4
  br i1 %490, label %1277, label %505
491:
  %492 = phi i64 [ 0, %415 ], [ %503, %491 ]
  %493 = phi i64 [ 0, %415 ], [ %494, %491 ]
  %494 = add nuw nsw i64 %493, 1
  %495 = mul nuw nsw i64 %493, 114720
  %496 = add nsw i64 %495, %417
  %497 = inttoptr i64 %496 to ptr
  %498 = load i64, ptr %497, align 8
  %499 = add i64 %496, 8
  %500 = inttoptr i64 %499 to ptr
  %501 = load i64, ptr %500, align 8
  %502 = or i64 %498, %492
  %503 = or i64 %502, %501
  %504 = icmp eq i64 %494, 4
  br i1 %504, label %418, label %491
505:
  %506 = phi i1 [ %489, %488 ], [ false, %484 ]
  %507 = phi i64 [ %508, %488 ], [ 0, %484 ]
  %508 = add nuw nsw i64 %507, 1
  %509 = mul nuw nsw i64 %507, 114720
  %510 = load i64, ptr %11, align 8
  %511 = add nsw i64 %510, %509
  %512 = inttoptr i64 %511 to ptr
  %513 = load i64, ptr %512, align 8
  %514 = add i64 %511, 8
  %515 = inttoptr i64 %514 to ptr
  %516 = load i64, ptr %515, align 8
  %517 = or i64 %516, %513
  %518 = and i64 %517, %416
  %519 = icmp eq i64 %518, 0
  br i1 %519, label %488, label %485
520:
  %521 = load i64, ptr %512, align 8
  br label %522
522:
  %523 = phi i64 [ %521, %520 ], [ %513, %485 ]
  %524 = load i64, ptr %39, align 8
  %525 = icmp eq i64 %523, 0
  br i1 %525, label %566, label %526
526:
  %527 = phi i64 [ %535, %533 ], [ %523, %522 ]
  %528 = load i64, ptr %38, align 8
  %529 = icmp slt i64 %528, 1
  br i1 %529, label %533, label %530
530:
  %531 = tail call i64 @llvm.cttz.i64(i64 %527, i1 true)
  %532 = shl nuw nsw i64 %531, 7
  br label %537
533:
  %534 = add nsw i64 %527, -1
  %535 = and i64 %534, %527
  %536 = icmp eq i64 %535, 0
  br i1 %536, label %566, label %526
537:
  %538 = phi i64 [ 0, %530 ], [ %539, %537 ]
  %539 = add nuw nsw i64 %538, 1
  %540 = shl i64 %538, 3
  %541 = or i64 %540, %532
  %542 = add i64 %541, %524
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  %545 = load i64, ptr %43, align 8
  %546 = add i64 %545, %540
  %547 = inttoptr i64 %546 to ptr
  %548 = load i64, ptr %547, align 8
  %549 = add nsw i64 %548, %544
  store i64 %549, ptr %547, align 8
  %550 = icmp eq i64 %539, %528
  br i1 %550, label %533, label %537
551:
  %552 = phi i64 [ 0, %595 ], [ %617, %600 ]
  %553 = or i64 %552, 1
  %554 = add i64 %511, 24
  %555 = inttoptr i64 %554 to ptr
  %556 = load i64, ptr %555, align 8
  %557 = icmp eq i64 %553, %556
  br i1 %557, label %841, label %619
558:
  %559 = phi i64 [ %560, %558 ], [ 0, %485 ]
  %560 = add nuw nsw i64 %559, 1
  %561 = shl i64 %559, 3
  %562 = load i64, ptr %43, align 8
  %563 = add i64 %562, %561
  %564 = inttoptr i64 %563 to ptr
  store i64 0, ptr %564, align 8
  %565 = icmp eq i64 %486, %560
  br i1 %565, label %520, label %558
566:
  %567 = load i64, ptr %40, align 8
  %568 = load i64, ptr %515, align 8
  %569 = icmp eq i64 %568, 0
  br i1 %569, label %595, label %570
570:
  %571 = phi i64 [ %579, %577 ], [ %568, %566 ]
  %572 = load i64, ptr %38, align 8
  %573 = icmp slt i64 %572, 1
  br i1 %573, label %577, label %574
574:
  %575 = tail call i64 @llvm.cttz.i64(i64 %571, i1 true)
  %576 = shl nuw nsw i64 %575, 7
  br label %581
577:
  %578 = add nsw i64 %571, -1
  %579 = and i64 %578, %571
  %580 = icmp eq i64 %579, 0
  br i1 %580, label %595, label %570
581:
  %582 = phi i64 [ 0, %574 ], [ %583, %581 ]
  %583 = add nuw nsw i64 %582, 1
  %584 = shl i64 %582, 3
  %585 = or i64 %584, %576
  %586 = add i64 %585, %567
  %587 = inttoptr i64 %586 to ptr
  %588 = load i64, ptr %587, align 8
  %589 = load i64, ptr %43, align 8
  %590 = add i64 %589, %584
  %591 = inttoptr i64 %590 to ptr
  %592 = load i64, ptr %591, align 8
  %593 = add nsw i64 %592, %588
  store i64 %593, ptr %591, align 8
  %594 = icmp eq i64 %583, %572
  br i1 %594, label %577, label %581
595:
  %596 = load i64, ptr %38, align 8
  %597 = icmp slt i64 %596, 1
  br i1 %597, label %551, label %598
598:
  %599 = load i64, ptr %43, align 8
  br label %600
600:
  %601 = phi i64 [ 0, %598 ], [ %617, %600 ]
  %602 = phi i64 [ 0, %598 ], [ %603, %600 ]
  %603 = add nuw nsw i64 %602, 1
  %604 = shl i64 %602, 3
  %605 = add i64 %604, %599
  %606 = inttoptr i64 %605 to ptr
  %607 = load i64, ptr %606, align 8
  %608 = add i64 %607, -7046029254386353131
  %609 = lshr i64 %608, 32
  %610 = xor i64 %609, %608
  %611 = mul i64 %610, -2960836687051489901
  %612 = lshr i64 %611, 32
  %613 = xor i64 %612, %611
  %614 = mul i64 %613, -2960836687051489901
  %615 = lshr i64 %614, 32
  %616 = xor i64 %615, %614
  %617 = add nsw i64 %616, %601
  %618 = icmp eq i64 %603, %596
  br i1 %618, label %551, label %600
619:
  store i64 %553, ptr %555, align 8
  %620 = ashr i64 %552, 32
  %621 = add i64 %511, 16416
  br label %622
622:
  %623 = phi i64 [ %620, %619 ], [ %632, %622 ]
  %624 = and i64 %623, 4095
  %625 = mul nuw nsw i64 %624, 24
  %626 = add i64 %621, %625
  %627 = inttoptr i64 %626 to ptr
  %628 = load i64, ptr %627, align 8
  %629 = icmp eq i64 %628, %553
  %630 = icmp eq i64 %628, 0
  %631 = or i1 %629, %630
  %632 = add nsw i64 %623, 1
  br i1 %631, label %633, label %622
633:
  br i1 %630, label %728, label %634
634:
  %635 = add i64 %626, 16
  %636 = inttoptr i64 %635 to ptr
  %637 = load i64, ptr %636, align 8
  %638 = add nsw i64 %637, 2
  store i64 %638, ptr %636, align 8
  %639 = load i64, ptr %22, align 8
  %640 = add i64 %626, 8
  %641 = inttoptr i64 %640 to ptr
  %642 = load i64, ptr %641, align 8
  %643 = load i64, ptr %18, align 8
  %644 = shl nsw i64 %642, 3
  %645 = load i64, ptr %19, align 8
  %646 = add nsw i64 %645, 4
  %647 = mul nsw i64 %644, %646
  %648 = add i64 %643, 24
  %649 = add i64 %648, %647
  %650 = inttoptr i64 %649 to ptr
  %651 = load i64, ptr %650, align 8
  %652 = icmp slt i64 %639, %651
  br i1 %652, label %653, label %841
653:
  %654 = load i64, ptr %44, align 8
  %655 = icmp eq i64 %654, 0
  br i1 %655, label %669, label %656
656:
  %657 = load i64, ptr %9, align 8
  %658 = shl i64 %654, 3
  %659 = add i64 %658, -8
  %660 = mul nsw i64 %659, %646
  %661 = add nsw i64 %660, %643
  %662 = inttoptr i64 %657 to ptr
  %663 = load <4 x i64>, ptr %662, align 8
  %664 = inttoptr i64 %661 to ptr
  %665 = load <4 x i64>, ptr %664, align 8
  %666 = icmp ne <4 x i64> %663, %665
  %667 = bitcast <4 x i1> %666 to i4
  %668 = icmp eq i4 %667, 0
  br i1 %668, label %688, label %669
669:
  %670 = load i64, ptr %45, align 8
  %671 = icmp eq i64 %654, %670
  br i1 %671, label %841, label %672
672:
  %673 = load i64, ptr %9, align 8
  %674 = shl nsw i64 %654, 3
  %675 = mul nsw i64 %674, %646
  %676 = add nsw i64 %675, %643
  %677 = inttoptr i64 %673 to ptr
  %678 = load <4 x i64>, ptr %677, align 8
  %679 = inttoptr i64 %676 to ptr
  store <4 x i64> %678, ptr %679, align 8
  %680 = load i64, ptr %21, align 8
  %681 = load i64, ptr %18, align 8
  %682 = load i64, ptr %19, align 8
  %683 = add nsw i64 %682, 4
  %684 = mul nsw i64 %683, %674
  %685 = add i64 %681, 32
  %686 = add i64 %685, %684
  %687 = icmp slt i64 %682, 4
  br i1 %687, label %702, label %691
688:
  %689 = phi i64 [ %727, %725 ], [ %654, %656 ]
  %690 = add nsw i64 %689, -1
  store i64 %690, ptr %641, align 8
  br label %841
691:
  %692 = phi i64 [ %700, %691 ], [ 4, %672 ]
  %693 = phi i64 [ %692, %691 ], [ 0, %672 ]
  %694 = shl nsw i64 %693, 3
  %695 = add nsw i64 %694, %680
  %696 = add nsw i64 %694, %686
  %697 = inttoptr i64 %695 to ptr
  %698 = load <4 x i64>, ptr %697, align 8
  %699 = inttoptr i64 %696 to ptr
  store <4 x i64> %698, ptr %699, align 8
  %700 = add nuw nsw i64 %692, 4
  %701 = icmp sgt i64 %700, %682
  br i1 %701, label %702, label %691
702:
  %703 = phi i64 [ 0, %672 ], [ %692, %691 ]
  %704 = and i64 %682, 2
  %705 = icmp eq i64 %704, 0
  br i1 %705, label %714, label %706
706:
  %707 = shl nsw i64 %703, 3
  %708 = add nsw i64 %707, %680
  %709 = add nsw i64 %707, %686
  %710 = inttoptr i64 %708 to ptr
  %711 = load <2 x i64>, ptr %710, align 8
  %712 = inttoptr i64 %709 to ptr
  store <2 x i64> %711, ptr %712, align 8
  %713 = or disjoint i64 %703, 2
  br label %714
714:
  %715 = phi i64 [ %713, %706 ], [ %703, %702 ]
  %716 = and i64 %682, 1
  %717 = icmp eq i64 %716, 0
  br i1 %717, label %725, label %718
718:
  %719 = shl i64 %715, 3
  %720 = add i64 %719, %680
  %721 = inttoptr i64 %720 to ptr
  %722 = load i64, ptr %721, align 8
  %723 = add i64 %719, %686
  %724 = inttoptr i64 %723 to ptr
  store i64 %722, ptr %724, align 8
  br label %725
725:
  %726 = load i64, ptr %44, align 8
  %727 = add nsw i64 %726, 1
  store i64 %727, ptr %44, align 8
  br label %688
728:
  %729 = add i64 %511, 16
  %730 = inttoptr i64 %729 to ptr
  %731 = load i64, ptr %730, align 8
  %732 = icmp eq i64 %731, 2048
  br i1 %732, label %733, label %751
733:
  %734 = add i64 %511, 32
  br label %735
735:
  %736 = phi i64 [ 0, %733 ], [ %737, %735 ]
  %737 = add nuw nsw i64 %736, 1
  %738 = shl i64 %736, 3
  %739 = add i64 %734, %738
  %740 = inttoptr i64 %739 to ptr
  %741 = load i64, ptr %740, align 8
  %742 = inttoptr i64 %741 to ptr
  store i64 0, ptr %742, align 8
  %743 = icmp eq i64 %737, 2048
  br i1 %743, label %744, label %735
744:
  %745 = phi i64 [ %746, %744 ], [ 0, %735 ]
  %746 = add nuw nsw i64 %745, 1
  %747 = shl i64 %745, 3
  %748 = add i64 %747, %511
  %749 = inttoptr i64 %748 to ptr
  store i64 0, ptr %749, align 8
  %750 = icmp eq i64 %746, 4
  br i1 %750, label %841, label %744
751:
  %752 = load i64, ptr %44, align 8
  %753 = icmp eq i64 %752, 0
  br i1 %753, label %770, label %754
754:
  %755 = load i64, ptr %9, align 8
  %756 = load i64, ptr %18, align 8
  %757 = shl i64 %752, 3
  %758 = add i64 %757, -8
  %759 = load i64, ptr %19, align 8
  %760 = add nsw i64 %759, 4
  %761 = mul nsw i64 %760, %758
  %762 = add nsw i64 %761, %756
  %763 = inttoptr i64 %755 to ptr
  %764 = load <4 x i64>, ptr %763, align 8
  %765 = inttoptr i64 %762 to ptr
  %766 = load <4 x i64>, ptr %765, align 8
  %767 = icmp ne <4 x i64> %764, %766
  %768 = bitcast <4 x i1> %767 to i4
  %769 = icmp eq i4 %768, 0
  br i1 %769, label %792, label %770
770:
  %771 = load i64, ptr %45, align 8
  %772 = icmp eq i64 %752, %771
  br i1 %772, label %841, label %773
773:
  %774 = load i64, ptr %9, align 8
  %775 = load i64, ptr %18, align 8
  %776 = shl nsw i64 %752, 3
  %777 = load i64, ptr %19, align 8
  %778 = add nsw i64 %777, 4
  %779 = mul nsw i64 %778, %776
  %780 = add nsw i64 %779, %775
  %781 = inttoptr i64 %774 to ptr
  %782 = load <4 x i64>, ptr %781, align 8
  %783 = inttoptr i64 %780 to ptr
  store <4 x i64> %782, ptr %783, align 8
  %784 = load i64, ptr %21, align 8
  %785 = load i64, ptr %18, align 8
  %786 = load i64, ptr %19, align 8
  %787 = add nsw i64 %786, 4
  %788 = mul nsw i64 %787, %776
  %789 = add i64 %785, 32
  %790 = add i64 %789, %788
  %791 = icmp slt i64 %786, 4
  br i1 %791, label %815, label %804
792:
  %793 = phi i64 [ %840, %838 ], [ %752, %754 ]
  %794 = add nsw i64 %793, -1
  %795 = add i64 %626, 8
  %796 = inttoptr i64 %795 to ptr
  store i64 %794, ptr %796, align 8
  store i64 %553, ptr %627, align 8
  %797 = add i64 %626, 16
  %798 = inttoptr i64 %797 to ptr
  store i64 0, ptr %798, align 8
  %799 = shl i64 %731, 3
  %800 = add i64 %511, 32
  %801 = add i64 %800, %799
  %802 = inttoptr i64 %801 to ptr
  store i64 %626, ptr %802, align 8
  %803 = add nsw i64 %731, 1
  store i64 %803, ptr %730, align 8
  br label %841
804:
  %805 = phi i64 [ %813, %804 ], [ 4, %773 ]
  %806 = phi i64 [ %805, %804 ], [ 0, %773 ]
  %807 = shl nsw i64 %806, 3
  %808 = add nsw i64 %807, %784
  %809 = add nsw i64 %807, %790
  %810 = inttoptr i64 %808 to ptr
  %811 = load <4 x i64>, ptr %810, align 8
  %812 = inttoptr i64 %809 to ptr
  store <4 x i64> %811, ptr %812, align 8
  %813 = add nuw nsw i64 %805, 4
  %814 = icmp sgt i64 %813, %786
  br i1 %814, label %815, label %804
815:
  %816 = phi i64 [ 0, %773 ], [ %805, %804 ]
  %817 = and i64 %786, 2
  %818 = icmp eq i64 %817, 0
  br i1 %818, label %827, label %819
819:
  %820 = shl nsw i64 %816, 3
  %821 = add nsw i64 %820, %784
  %822 = add nsw i64 %820, %790
  %823 = inttoptr i64 %821 to ptr
  %824 = load <2 x i64>, ptr %823, align 8
  %825 = inttoptr i64 %822 to ptr
  store <2 x i64> %824, ptr %825, align 8
  %826 = or disjoint i64 %816, 2
  br label %827
827:
  %828 = phi i64 [ %826, %819 ], [ %816, %815 ]
  %829 = and i64 %786, 1
  %830 = icmp eq i64 %829, 0
  br i1 %830, label %838, label %831
831:
  %832 = shl i64 %828, 3
  %833 = add i64 %832, %784
  %834 = inttoptr i64 %833 to ptr
  %835 = load i64, ptr %834, align 8
  %836 = add i64 %832, %790
  %837 = inttoptr i64 %836 to ptr
  store i64 %835, ptr %837, align 8
  br label %838
838:
  %839 = load i64, ptr %44, align 8
  %840 = add nsw i64 %839, 1
  store i64 %840, ptr %44, align 8
  br label %792
841:
  %842 = phi i1 [ false, %634 ], [ false, %770 ], [ false, %551 ], [ true, %792 ], [ false, %669 ], [ false, %688 ], [ false, %744 ]
  %843 = or i1 %506, %842
  br label %488
844:
  %845 = load i64, ptr %22, align 8
  %846 = add nsw i64 %845, %1260
  br label %847
847:
  %848 = phi i64 [ %846, %844 ], [ %359, %1277 ]
  %849 = load i64, ptr %26, align 8
  %850 = icmp slt i64 %849, 1
  br i1 %850, label %1312, label %851
851:
  %852 = load i64, ptr %46, align 8
  %853 = load i64, ptr %25, align 8
  %854 = load i64, ptr %29, align 8
  %855 = icmp eq i64 %854, 0
  br label %856
856:
  %857 = phi i64 [ 0, %851 ], [ %870, %856 ]
  %858 = phi i64 [ 0, %851 ], [ %859, %856 ]
  %859 = add nuw nsw i64 %858, 1
  %860 = shl i64 %858, 3
  %861 = add i64 %860, %852
  %862 = inttoptr i64 %861 to ptr
  %863 = load i64, ptr %862, align 8
  %864 = add i64 %860, %853
  %865 = inttoptr i64 %864 to ptr
  %866 = load i64, ptr %865, align 8
  %867 = tail call i64 @llvm.smin.i64(i64 %863, i64 1)
  %868 = select i1 %855, i64 %867, i64 %863
  %869 = mul nsw i64 %868, %866
  %870 = add nsw i64 %869, %857
  %871 = icmp eq i64 %859, %849
  br i1 %871, label %872, label %856
872:
  %873 = icmp eq i64 %870, 0
  br i1 %873, label %1312, label %972
874:
  %875 = phi i64 [ %892, %874 ], [ %997, %972 ]
  %876 = phi i64 [ %886, %874 ], [ %992, %972 ]
  %877 = phi i64 [ %880, %874 ], [ %986, %972 ]
  %878 = phi i64 [ %882, %874 ], [ 0, %972 ]
  %879 = phi i64 [ %881, %874 ], [ 0, %972 ]
  %880 = sub nsw i64 %877, %875
  %881 = add nsw i64 %879, %876
  %882 = add nuw nsw i64 %878, 1
  %883 = shl i64 %882, 3
  %884 = add i64 %883, %987
  %885 = inttoptr i64 %884 to ptr
  %886 = load i64, ptr %885, align 8
  %887 = add i64 %883, %988
  %888 = inttoptr i64 %887 to ptr
  %889 = load i64, ptr %888, align 8
  %890 = tail call i64 @llvm.smin.i64(i64 %886, i64 1)
  %891 = select i1 %990, i64 %890, i64 %886
  %892 = mul nsw i64 %891, %889
  %893 = icmp slt i64 %880, %892
  br i1 %893, label %894, label %874
894:
  %895 = phi i64 [ 0, %972 ], [ %881, %874 ]
  %896 = phi i64 [ 0, %972 ], [ %883, %874 ]
  %897 = phi i64 [ %992, %972 ], [ %886, %874 ]
  store i64 %977, ptr %28, align 8
  %898 = add i64 %975, -2691343689449507777
  %899 = lshr i64 %898, 32
  %900 = xor i64 %899, %898
  %901 = mul i64 %900, -2960836687051489901
  %902 = lshr i64 %901, 32
  %903 = xor i64 %902, %901
  %904 = mul i64 %903, -2960836687051489901
  %905 = lshr i64 %904, 32
  %906 = mul i64 %897, %905
  %907 = lshr i64 %906, 32
  %908 = add nsw i64 %907, %895
  %909 = load i64, ptr %47, align 8
  %910 = load i64, ptr %19, align 8
  %911 = shl nsw i64 %910, 3
  %912 = load i64, ptr %48, align 8
  %913 = shl i64 %908, 3
  %914 = add i64 %912, %913
  %915 = inttoptr i64 %914 to ptr
  %916 = load i64, ptr %915, align 8
  %917 = mul nsw i64 %911, %916
  %918 = add nsw i64 %917, %909
  %919 = load i64, ptr %27, align 8
  %920 = icmp eq i64 %919, 0
  br i1 %920, label %933, label %921
921:
  %922 = load i64, ptr %21, align 8
  %923 = load i64, ptr %36, align 8
  %924 = inttoptr i64 %923 to ptr
  %925 = tail call i64 %924(i64 %31, i64 %1, i64 %922, i64 %918)
  %926 = load i64, ptr %27, align 8
  %927 = and i64 %926, %925
  %928 = icmp ne i64 %927, 0
  %929 = icmp samesign ugt i64 %973, 1
  %930 = select i1 %928, i1 %929, i1 false
  br i1 %930, label %972, label %931
931:
  %932 = load i64, ptr %19, align 8
  br label %933
933:
  %934 = phi i64 [ %932, %931 ], [ %910, %894 ]
  %935 = load i64, ptr %49, align 8
  %936 = load i64, ptr %21, align 8
  store i64 %935, ptr %21, align 8
  store i64 %936, ptr %49, align 8
  %937 = icmp slt i64 %934, 4
  br i1 %937, label %949, label %938
938:
  %939 = phi i64 [ %947, %938 ], [ 4, %933 ]
  %940 = phi i64 [ %939, %938 ], [ 0, %933 ]
  %941 = shl nsw i64 %940, 3
  %942 = add nsw i64 %941, %918
  %943 = add nsw i64 %941, %935
  %944 = inttoptr i64 %942 to ptr
  %945 = load <4 x i64>, ptr %944, align 8
  %946 = inttoptr i64 %943 to ptr
  store <4 x i64> %945, ptr %946, align 8
  %947 = add nuw nsw i64 %939, 4
  %948 = icmp sgt i64 %947, %934
  br i1 %948, label %949, label %938
949:
  %950 = phi i64 [ 0, %933 ], [ %939, %938 ]
  %951 = and i64 %934, 2
  %952 = icmp eq i64 %951, 0
  br i1 %952, label %961, label %953
953:
  %954 = shl nsw i64 %950, 3
  %955 = add nsw i64 %954, %918
  %956 = add nsw i64 %954, %935
  %957 = inttoptr i64 %955 to ptr
  %958 = load <2 x i64>, ptr %957, align 8
  %959 = inttoptr i64 %956 to ptr
  store <2 x i64> %958, ptr %959, align 8
  %960 = or disjoint i64 %950, 2
  br label %961
961:
  %962 = phi i64 [ %960, %953 ], [ %950, %949 ]
  %963 = and i64 %934, 1
  %964 = icmp eq i64 %963, 0
  br i1 %964, label %1278, label %965
965:
  %966 = shl i64 %962, 3
  %967 = add i64 %966, %918
  %968 = inttoptr i64 %967 to ptr
  %969 = load i64, ptr %968, align 8
  %970 = add i64 %966, %935
  %971 = inttoptr i64 %970 to ptr
  store i64 %969, ptr %971, align 8
  br label %1278
972:
  %973 = phi i64 [ %974, %921 ], [ 8, %872 ]
  %974 = add nsw i64 %973, -1
  %975 = load i64, ptr %28, align 8
  %976 = add nsw i64 %975, -7046029254386353131
  store i64 %976, ptr %28, align 8
  %977 = add i64 %975, 4354685564936845354
  %978 = lshr i64 %977, 32
  %979 = xor i64 %978, %977
  %980 = mul i64 %979, -2960836687051489901
  %981 = lshr i64 %980, 32
  %982 = xor i64 %981, %980
  %983 = mul i64 %982, -2960836687051489901
  %984 = lshr i64 %983, 32
  %985 = xor i64 %984, %983
  %986 = urem i64 %985, %870
  %987 = load i64, ptr %46, align 8
  %988 = load i64, ptr %25, align 8
  %989 = load i64, ptr %29, align 8
  %990 = icmp eq i64 %989, 0
  %991 = inttoptr i64 %987 to ptr
  %992 = load i64, ptr %991, align 8
  %993 = inttoptr i64 %988 to ptr
  %994 = load i64, ptr %993, align 8
  %995 = tail call i64 @llvm.smin.i64(i64 %992, i64 1)
  %996 = select i1 %990, i64 %995, i64 %992
  %997 = mul nsw i64 %996, %994
  %998 = icmp slt i64 %986, %997
  br i1 %998, label %894, label %874
999:
  %1000 = load i64, ptr %23, align 8
  %1001 = load i64, ptr %19, align 8
  %1002 = xor i64 %326, -1
  %1003 = shl i64 %1002, 3
  %1004 = mul i64 %1003, %1001
  %1005 = add nsw i64 %1004, %1000
  %1006 = load i64, ptr %21, align 8
  %1007 = icmp slt i64 %1001, 4
  br i1 %1007, label %1019, label %1008
1008:
  %1009 = phi i64 [ %1017, %1008 ], [ 4, %999 ]
  %1010 = phi i64 [ %1009, %1008 ], [ 0, %999 ]
  %1011 = shl nsw i64 %1010, 3
  %1012 = add nsw i64 %1011, %1005
  %1013 = add nsw i64 %1011, %1006
  %1014 = inttoptr i64 %1012 to ptr
  %1015 = load <4 x i64>, ptr %1014, align 8
  %1016 = inttoptr i64 %1013 to ptr
  store <4 x i64> %1015, ptr %1016, align 8
  %1017 = add nuw nsw i64 %1009, 4
  %1018 = icmp sgt i64 %1017, %1001
  br i1 %1018, label %1019, label %1008
1019:
  %1020 = phi i64 [ 0, %999 ], [ %1009, %1008 ]
  %1021 = and i64 %1001, 2
  %1022 = icmp eq i64 %1021, 0
  br i1 %1022, label %1031, label %1023
1023:
  %1024 = shl nsw i64 %1020, 3
  %1025 = add nsw i64 %1024, %1005
  %1026 = add nsw i64 %1024, %1006
  %1027 = inttoptr i64 %1025 to ptr
  %1028 = load <2 x i64>, ptr %1027, align 8
  %1029 = inttoptr i64 %1026 to ptr
  store <2 x i64> %1028, ptr %1029, align 8
  %1030 = or disjoint i64 %1020, 2
  br label %1031
1031:
  %1032 = phi i64 [ %1030, %1023 ], [ %1020, %1019 ]
  %1033 = and i64 %1001, 1
  %1034 = icmp eq i64 %1033, 0
  br i1 %1034, label %1052, label %1035
1035:
  %1036 = shl i64 %1032, 3
  %1037 = add i64 %1036, %1005
  %1038 = inttoptr i64 %1037 to ptr
  %1039 = load i64, ptr %1038, align 8
  %1040 = add i64 %1036, %1006
  %1041 = inttoptr i64 %1040 to ptr
  store i64 %1039, ptr %1041, align 8
  br label %1052
1042:
  %1043 = load i64, ptr %18, align 8
  %1044 = shl nsw i64 %326, 3
  %1045 = load i64, ptr %19, align 8
  %1046 = add nsw i64 %1045, 4
  %1047 = mul nsw i64 %1046, %1044
  %1048 = add i64 %1043, 32
  %1049 = add i64 %1048, %1047
  %1050 = load i64, ptr %21, align 8
  %1051 = icmp slt i64 %1045, 4
  br i1 %1051, label %1211, label %1200
1052:
  %1053 = phi i64 [ %1242, %1234 ], [ 0, %1031 ], [ 0, %1035 ]
  store i64 %1053, ptr %22, align 8
  %1054 = add i64 %324, 16
  %1055 = inttoptr i64 %1054 to ptr
  %1056 = load i64, ptr %1055, align 8
  %1057 = load i64, ptr %24, align 8
  %1058 = load i64, ptr %25, align 8
  %1059 = load i64, ptr %26, align 8
  %1060 = icmp slt i64 %1059, 4
  br i1 %1060, label %1072, label %1061
1061:
  %1062 = phi i64 [ %1070, %1061 ], [ 4, %1052 ]
  %1063 = phi i64 [ %1062, %1061 ], [ 0, %1052 ]
  %1064 = shl nsw i64 %1063, 3
  %1065 = add nsw i64 %1064, %1057
  %1066 = add nsw i64 %1064, %1058
  %1067 = inttoptr i64 %1065 to ptr
  %1068 = load <4 x i64>, ptr %1067, align 8
  %1069 = inttoptr i64 %1066 to ptr
  store <4 x i64> %1068, ptr %1069, align 8
  %1070 = add nuw nsw i64 %1062, 4
  %1071 = icmp sgt i64 %1070, %1059
  br i1 %1071, label %1072, label %1061
1072:
  %1073 = phi i64 [ 0, %1052 ], [ %1062, %1061 ]
  %1074 = and i64 %1059, 2
  %1075 = icmp eq i64 %1074, 0
  br i1 %1075, label %1084, label %1076
1076:
  %1077 = shl nsw i64 %1073, 3
  %1078 = add nsw i64 %1077, %1057
  %1079 = add nsw i64 %1077, %1058
  %1080 = inttoptr i64 %1078 to ptr
  %1081 = load <2 x i64>, ptr %1080, align 8
  %1082 = inttoptr i64 %1079 to ptr
  store <2 x i64> %1081, ptr %1082, align 8
  %1083 = or disjoint i64 %1073, 2
  br label %1084
1084:
  %1085 = phi i64 [ %1083, %1076 ], [ %1073, %1072 ]
  %1086 = and i64 %1059, 1
  %1087 = icmp eq i64 %1086, 0
  br i1 %1087, label %1095, label %1088
1088:
  %1089 = shl i64 %1085, 3
  %1090 = add i64 %1089, %1057
  %1091 = inttoptr i64 %1090 to ptr
  %1092 = load i64, ptr %1091, align 8
  %1093 = add i64 %1089, %1058
  %1094 = inttoptr i64 %1093 to ptr
  store i64 %1092, ptr %1094, align 8
  br label %1095
1095:
  store i64 0, ptr %27, align 8
  %1096 = add i64 %1056, 4354685564936845354
  %1097 = lshr i64 %1096, 32
  %1098 = xor i64 %1097, %1096
  %1099 = mul i64 %1098, -2960836687051489901
  %1100 = lshr i64 %1099, 32
  %1101 = xor i64 %1100, %1099
  %1102 = mul i64 %1101, -2960836687051489901
  %1103 = lshr i64 %1102, 63
  store i64 %1103, ptr %29, align 8
  %1104 = add nsw i64 %1056, -2691343689449507777
  %1105 = lshr i64 %1104, 32
  %1106 = xor i64 %1105, %1104
  %1107 = mul i64 %1106, -2960836687051489901
  %1108 = lshr i64 %1107, 32
  %1109 = xor i64 %1108, %1107
  %1110 = mul i64 %1109, -2960836687051489901
  %1111 = icmp ult i64 %1110, 6148914694099828736
  br i1 %1111, label %1112, label %1142
1112:
  %1113 = add i64 %1056, 8709371129873690708
  %1114 = lshr i64 %1113, 32
  %1115 = xor i64 %1114, %1113
  %1116 = mul i64 %1115, -2960836687051489901
  %1117 = lshr i64 %1116, 32
  %1118 = xor i64 %1117, %1116
  %1119 = mul i64 %1118, -2960836687051489901
  %1120 = lshr i64 %1119, 32
  %1121 = xor i64 %1120, %1119
  %1122 = and i64 %1121, -2
  store i64 %1122, ptr %27, align 8
  %1123 = add i64 %1056, 1663341875487337577
  %1124 = lshr i64 %1123, 32
  %1125 = xor i64 %1124, %1123
  %1126 = mul i64 %1125, -2960836687051489901
  %1127 = lshr i64 %1126, 32
  %1128 = xor i64 %1127, %1126
  %1129 = mul i64 %1128, -2960836687051489901
  %1130 = icmp sgt i64 %1129, -1
  br i1 %1130, label %1142, label %1131
1131:
  %1132 = add nsw i64 %1056, -5382687378899015554
  %1133 = lshr i64 %1132, 32
  %1134 = xor i64 %1133, %1132
  %1135 = mul i64 %1134, -2960836687051489901
  %1136 = lshr i64 %1135, 32
  %1137 = xor i64 %1136, %1135
  %1138 = mul i64 %1137, -2960836687051489901
  %1139 = lshr i64 %1138, 32
  %1140 = xor i64 %1139, %1138
  %1141 = and i64 %1122, %1140
  store i64 %1141, ptr %27, align 8
  br label %1142
1142:
  %1143 = phi i64 [ %1123, %1131 ], [ %1113, %1112 ], [ %1096, %1095 ]
  %1144 = add nsw i64 %1143, -7046029254386353131
  store i64 %1144, ptr %28, align 8
  %1145 = add i64 %1143, 4354685564936845354
  %1146 = lshr i64 %1145, 32
  %1147 = xor i64 %1146, %1145
  %1148 = mul i64 %1147, -2960836687051489901
  %1149 = lshr i64 %1148, 32
  %1150 = xor i64 %1149, %1148
  %1151 = mul i64 %1150, -2960836687051489901
  %1152 = lshr i64 %1151, 62
  %1153 = mul nuw nsw i64 %1152, 10
  %1154 = load i64, ptr %26, align 8
  %1155 = icmp slt i64 %1154, 1
  br i1 %1155, label %1243, label %1183
1156:
  %1157 = add i64 %1187, 4354685564936845354
  %1158 = lshr i64 %1157, 32
  %1159 = xor i64 %1158, %1157
  %1160 = mul i64 %1159, -2960836687051489901
  %1161 = lshr i64 %1160, 32
  %1162 = xor i64 %1161, %1160
  %1163 = mul i64 %1162, -2960836687051489901
  %1164 = lshr i64 %1163, 63
  %1165 = lshr i64 %1188, 32
  %1166 = xor i64 %1165, %1188
  %1167 = mul i64 %1166, -2960836687051489901
  %1168 = lshr i64 %1167, 32
  %1169 = xor i64 %1168, %1167
  %1170 = mul i64 %1169, -2960836687051489901
  %1171 = lshr i64 %1170, 63
  %1172 = add nuw nsw i64 %1164, %1171
  %1173 = shl nuw nsw i64 %1172, 2
  %1174 = shl nuw nsw i64 1, %1173
  br label %1175
1175:
  %1176 = phi i64 [ %1174, %1156 ], [ 0, %1183 ]
  %1177 = load i64, ptr %25, align 8
  %1178 = add i64 %1177, %1186
  %1179 = inttoptr i64 %1178 to ptr
  %1180 = load i64, ptr %1179, align 8
  %1181 = mul nsw i64 %1180, %1176
  store i64 %1181, ptr %1179, align 8
  %1182 = icmp eq i64 %1154, %1185
  br i1 %1182, label %1243, label %1183
1183:
  %1184 = phi i64 [ %1185, %1175 ], [ 0, %1142 ]
  %1185 = add nuw nsw i64 %1184, 1
  %1186 = shl i64 %1184, 3
  %1187 = load i64, ptr %28, align 8
  %1188 = add i64 %1187, -2691343689449507777
  store i64 %1188, ptr %28, align 8
  %1189 = add i64 %1187, 8709371129873690708
  %1190 = lshr i64 %1189, 32
  %1191 = xor i64 %1190, %1189
  %1192 = mul i64 %1191, -2960836687051489901
  %1193 = lshr i64 %1192, 32
  %1194 = xor i64 %1193, %1192
  %1195 = mul i64 %1194, -2960836687051489901
  %1196 = lshr i64 %1195, 32
  %1197 = mul nuw nsw i64 %1196, 100
  %1198 = lshr i64 %1197, 32
  %1199 = icmp samesign ult i64 %1198, %1153
  br i1 %1199, label %1175, label %1156
1200:
  %1201 = phi i64 [ %1209, %1200 ], [ 4, %1042 ]
  %1202 = phi i64 [ %1201, %1200 ], [ 0, %1042 ]
  %1203 = shl nsw i64 %1202, 3
  %1204 = add nsw i64 %1203, %1049
  %1205 = add nsw i64 %1203, %1050
  %1206 = inttoptr i64 %1204 to ptr
  %1207 = load <4 x i64>, ptr %1206, align 8
  %1208 = inttoptr i64 %1205 to ptr
  store <4 x i64> %1207, ptr %1208, align 8
  %1209 = add nuw nsw i64 %1201, 4
  %1210 = icmp sgt i64 %1209, %1045
  br i1 %1210, label %1211, label %1200
1211:
  %1212 = phi i64 [ 0, %1042 ], [ %1201, %1200 ]
  %1213 = and i64 %1045, 2
  %1214 = icmp eq i64 %1213, 0
  br i1 %1214, label %1223, label %1215
1215:
  %1216 = shl nsw i64 %1212, 3
  %1217 = add nsw i64 %1216, %1049
  %1218 = add nsw i64 %1216, %1050
  %1219 = inttoptr i64 %1217 to ptr
  %1220 = load <2 x i64>, ptr %1219, align 8
  %1221 = inttoptr i64 %1218 to ptr
  store <2 x i64> %1220, ptr %1221, align 8
  %1222 = or disjoint i64 %1212, 2
  br label %1223
1223:
  %1224 = phi i64 [ %1222, %1215 ], [ %1212, %1211 ]
  %1225 = and i64 %1045, 1
  %1226 = icmp eq i64 %1225, 0
  br i1 %1226, label %1234, label %1227
1227:
  %1228 = shl i64 %1224, 3
  %1229 = add i64 %1228, %1049
  %1230 = inttoptr i64 %1229 to ptr
  %1231 = load i64, ptr %1230, align 8
  %1232 = add i64 %1228, %1050
  %1233 = inttoptr i64 %1232 to ptr
  store i64 %1231, ptr %1233, align 8
  br label %1234
1234:
  %1235 = load i64, ptr %18, align 8
  %1236 = load i64, ptr %19, align 8
  %1237 = add nsw i64 %1236, 4
  %1238 = mul nsw i64 %1237, %1044
  %1239 = add i64 %1235, 24
  %1240 = add i64 %1239, %1238
  %1241 = inttoptr i64 %1240 to ptr
  %1242 = load i64, ptr %1241, align 8
  br label %1052
1243:
  %1244 = add i64 %324, 8
  %1245 = inttoptr i64 %1244 to ptr
  %1246 = load i64, ptr %1245, align 8
  store i64 %1246, ptr %28, align 8
  %1247 = load i64, ptr %10, align 8
  %1248 = add nsw i64 %1247, -7046029254386353131
  store i64 %1248, ptr %10, align 8
  %1249 = add i64 %1247, 4354685564936845354
  %1250 = lshr i64 %1249, 32
  %1251 = xor i64 %1250, %1249
  %1252 = mul i64 %1251, -2960836687051489901
  %1253 = lshr i64 %1252, 32
  %1254 = xor i64 %1253, %1252
  %1255 = mul i64 %1254, -2960836687051489901
  %1256 = lshr i64 %1255, 32
  %1257 = xor i64 %1256, %1255
  %1258 = or i64 %1257, 1024
  %1259 = tail call i64 @llvm.cttz.i64(i64 %1258, i1 true)
  %1260 = shl nuw nsw i64 16, %1259
  %1261 = load i64, ptr %22, align 8
  %1262 = load i64, ptr %9, align 8
  %1263 = add i64 %1262, 24
  %1264 = inttoptr i64 %1263 to ptr
  store i64 %1261, ptr %1264, align 8
  %1265 = load i64, ptr %21, align 8
  %1266 = load i64, ptr %30, align 8
  %1267 = inttoptr i64 %1266 to ptr
  %1268 = tail call i64 %1267(i64 %31, i64 %1, i64 %1265, i64 0)
  %1269 = load i64, ptr %32, align 8
  %1270 = inttoptr i64 %1269 to ptr
  %1271 = load i64, ptr %1270, align 8
  %1272 = icmp eq i64 %1271, 0
  %1273 = select i1 %1272, i64 %1268, i64 1
  %1274 = icmp eq i64 %1273, 0
  br i1 %1274, label %1275, label %1305
1275:
  %1276 = add nsw i64 %1260, %1261
  br label %357
1277:
  br i1 %489, label %844, label %847
1278:
  %1279 = load i64, ptr %22, align 8
  %1280 = add nsw i64 %1279, 1
  store i64 %1280, ptr %22, align 8
  %1281 = load i64, ptr %49, align 8
  %1282 = load i64, ptr %50, align 8
  %1283 = add i64 %1282, %896
  %1284 = inttoptr i64 %1283 to ptr
  %1285 = load i64, ptr %1284, align 8
  %1286 = add nsw i64 %1285, 1
  store i64 %1286, ptr %1284, align 8
  %1287 = load i64, ptr %13, align 8
  %1288 = add nsw i64 %1287, 1
  store i64 %1288, ptr %13, align 8
  %1289 = load i64, ptr %51, align 8
  %1290 = load i64, ptr %22, align 8
  %1291 = tail call i64 @llvm.smax.i64(i64 %1290, i64 %1289)
  store i64 %1291, ptr %51, align 8
  %1292 = load i64, ptr %9, align 8
  %1293 = add i64 %1292, 24
  %1294 = inttoptr i64 %1293 to ptr
  store i64 %1290, ptr %1294, align 8
  %1295 = load i64, ptr %21, align 8
  %1296 = load i64, ptr %30, align 8
  %1297 = inttoptr i64 %1296 to ptr
  %1298 = tail call i64 %1297(i64 %31, i64 %1, i64 %1295, i64 %1281)
  %1299 = load i64, ptr %32, align 8
  %1300 = inttoptr i64 %1299 to ptr
  %1301 = load i64, ptr %1300, align 8
  %1302 = icmp eq i64 %1301, 0
  %1303 = select i1 %1302, i64 %1298, i64 1
  %1304 = icmp eq i64 %1303, 0
  br i1 %1304, label %357, label %1305
1305:
  %1306 = phi i64 [ %1273, %1243 ], [ %386, %377 ], [ %1303, %1278 ]
  %1307 = add i64 %1306, -3
  %1308 = icmp ult i64 %1307, 2
  br i1 %1308, label %1309, label %1316
1309:
  %1310 = load i64, ptr %4, align 8
  %1311 = icmp eq i64 %1310, 0
  br i1 %1311, label %1316, label %1312
1312:
  %1313 = load i64, ptr %5, align 8
  %1314 = add nsw i64 %1313, 1
  store i64 %1314, ptr %5, align 8
  %1315 = icmp slt i64 %1314, %2
  br i1 %1315, label %52, label %1316
1316:
  %1317 = phi i64 [ 0, %3 ], [ %1306, %1309 ], [ %1306, %1305 ], [ 0, %1312 ]
  ret i64 %1317
}
define i64 @retrace(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 32
  %5 = load i64, ptr %4, align 8
  %6 = getelementptr i8, ptr %0, i64 416
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 264
  %9 = getelementptr i8, ptr %0, i64 392
  %10 = getelementptr i8, ptr %0, i64 40
  %11 = getelementptr i8, ptr %0, i64 408
  %12 = getelementptr i8, ptr %0, i64 384
  %13 = getelementptr i8, ptr %0, i64 400
  %14 = getelementptr i8, ptr %0, i64 352
  %15 = shl nsw i64 %5, 3
  %16 = getelementptr i8, ptr %0, i64 376
  %17 = icmp slt i64 %5, 4
  %18 = and i64 %5, 2
  %19 = icmp eq i64 %18, 0
  %20 = and i64 %5, 1
  %21 = icmp eq i64 %20, 0
  %22 = getelementptr i8, ptr %0, i64 432
  %23 = getelementptr i8, ptr %0, i64 56
  %24 = ptrtoint ptr %0 to i64
  %25 = getelementptr i8, ptr %0, i64 280
  %26 = getelementptr i8, ptr %0, i64 312
  %27 = getelementptr i8, ptr %0, i64 288
  %28 = getelementptr i8, ptr %0, i64 320
  %29 = getelementptr i8, ptr %0, i64 24
  %30 = getelementptr i8, ptr %0, i64 360
  br label %31
31:
  %32 = phi i64 [ %5, %3 ], [ %530, %527 ]
  %33 = phi i64 [ %7, %3 ], [ %533, %527 ]
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp slt i64 %35, 0
  br i1 %36, label %37, label %79
37:
  %38 = load i64, ptr %23, align 8
  %39 = xor i64 %35, -1
  %40 = shl i64 %32, 3
  %41 = mul i64 %40, %39
  %42 = add nsw i64 %38, %41
  %43 = load i64, ptr %14, align 8
  %44 = icmp slt i64 %32, 4
  br i1 %44, label %56, label %45
45:
  %46 = phi i64 [ %54, %45 ], [ 4, %37 ]
  %47 = phi i64 [ %46, %45 ], [ 0, %37 ]
  %48 = shl nsw i64 %47, 3
  %49 = add nsw i64 %48, %42
  %50 = add nsw i64 %48, %43
  %51 = inttoptr i64 %49 to ptr
  %52 = load <4 x i64>, ptr %51, align 8
  %53 = inttoptr i64 %50 to ptr
  store <4 x i64> %52, ptr %53, align 8
  %54 = add nuw nsw i64 %46, 4
  %55 = icmp sgt i64 %54, %32
  br i1 %55, label %56, label %45
56:
  %57 = phi i64 [ 0, %37 ], [ %46, %45 ]
  %58 = and i64 %32, 2
  %59 = icmp eq i64 %58, 0
  br i1 %59, label %68, label %60
60:
  %61 = shl nsw i64 %57, 3
  %62 = add nsw i64 %61, %42
  %63 = add nsw i64 %61, %43
  %64 = inttoptr i64 %62 to ptr
  %65 = load <2 x i64>, ptr %64, align 8
  %66 = inttoptr i64 %63 to ptr
  store <2 x i64> %65, ptr %66, align 8
  %67 = or disjoint i64 %57, 2
  br label %68
68:
  %69 = phi i64 [ %67, %60 ], [ %57, %56 ]
  %70 = and i64 %32, 1
  %71 = icmp eq i64 %70, 0
  br i1 %71, label %88, label %72
72:
  %73 = shl i64 %69, 3
  %74 = add i64 %73, %42
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %73, %43
  %78 = inttoptr i64 %77 to ptr
  store i64 %76, ptr %78, align 8
  br label %88
79:
  %80 = load i64, ptr %22, align 8
  %81 = shl nsw i64 %35, 3
  %82 = add nsw i64 %32, 4
  %83 = mul nsw i64 %81, %82
  %84 = add i64 %83, 32
  %85 = add i64 %84, %80
  %86 = load i64, ptr %14, align 8
  %87 = icmp slt i64 %32, 4
  br i1 %87, label %247, label %236
88:
  %89 = phi i64 [ %278, %270 ], [ 0, %68 ], [ 0, %72 ]
  store i64 %89, ptr %16, align 8
  %90 = add i64 %33, 16
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = load i64, ptr %8, align 8
  %94 = load i64, ptr %9, align 8
  %95 = load i64, ptr %10, align 8
  %96 = icmp slt i64 %95, 4
  br i1 %96, label %108, label %97
97:
  %98 = phi i64 [ %106, %97 ], [ 4, %88 ]
  %99 = phi i64 [ %98, %97 ], [ 0, %88 ]
  %100 = shl nsw i64 %99, 3
  %101 = add nsw i64 %100, %93
  %102 = add nsw i64 %100, %94
  %103 = inttoptr i64 %101 to ptr
  %104 = load <4 x i64>, ptr %103, align 8
  %105 = inttoptr i64 %102 to ptr
  store <4 x i64> %104, ptr %105, align 8
  %106 = add nuw nsw i64 %98, 4
  %107 = icmp sgt i64 %106, %95
  br i1 %107, label %108, label %97
108:
  %109 = phi i64 [ 0, %88 ], [ %98, %97 ]
  %110 = and i64 %95, 2
  %111 = icmp eq i64 %110, 0
  br i1 %111, label %120, label %112
112:
  %113 = shl nsw i64 %109, 3
  %114 = add nsw i64 %113, %93
  %115 = add nsw i64 %113, %94
  %116 = inttoptr i64 %114 to ptr
  %117 = load <2 x i64>, ptr %116, align 8
  %118 = inttoptr i64 %115 to ptr
  store <2 x i64> %117, ptr %118, align 8
  %119 = or disjoint i64 %109, 2
  br label %120
120:
  %121 = phi i64 [ %119, %112 ], [ %109, %108 ]
  %122 = and i64 %95, 1
  %123 = icmp eq i64 %122, 0
  br i1 %123, label %131, label %124
124:
  %125 = shl i64 %121, 3
  %126 = add i64 %125, %93
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = add i64 %125, %94
  %130 = inttoptr i64 %129 to ptr
  store i64 %128, ptr %130, align 8
  br label %131
131:
  store i64 0, ptr %11, align 8
  %132 = add i64 %92, 4354685564936845354
  %133 = lshr i64 %132, 32
  %134 = xor i64 %133, %132
  %135 = mul i64 %134, -2960836687051489901
  %136 = lshr i64 %135, 32
  %137 = xor i64 %136, %135
  %138 = mul i64 %137, -2960836687051489901
  %139 = lshr i64 %138, 63
  store i64 %139, ptr %13, align 8
  %140 = add nsw i64 %92, -2691343689449507777
  %141 = lshr i64 %140, 32
  %142 = xor i64 %141, %140
  %143 = mul i64 %142, -2960836687051489901
  %144 = lshr i64 %143, 32
  %145 = xor i64 %144, %143
  %146 = mul i64 %145, -2960836687051489901
  %147 = icmp ult i64 %146, 6148914694099828736
  br i1 %147, label %148, label %178
148:
  %149 = add i64 %92, 8709371129873690708
  %150 = lshr i64 %149, 32
  %151 = xor i64 %150, %149
  %152 = mul i64 %151, -2960836687051489901
  %153 = lshr i64 %152, 32
  %154 = xor i64 %153, %152
  %155 = mul i64 %154, -2960836687051489901
  %156 = lshr i64 %155, 32
  %157 = xor i64 %156, %155
  %158 = and i64 %157, -2
  store i64 %158, ptr %11, align 8
  %159 = add i64 %92, 1663341875487337577
  %160 = lshr i64 %159, 32
  %161 = xor i64 %160, %159
  %162 = mul i64 %161, -2960836687051489901
  %163 = lshr i64 %162, 32
  %164 = xor i64 %163, %162
  %165 = mul i64 %164, -2960836687051489901
  %166 = icmp sgt i64 %165, -1
  br i1 %166, label %178, label %167
167:
  %168 = add nsw i64 %92, -5382687378899015554
  %169 = lshr i64 %168, 32
  %170 = xor i64 %169, %168
  %171 = mul i64 %170, -2960836687051489901
  %172 = lshr i64 %171, 32
  %173 = xor i64 %172, %171
  %174 = mul i64 %173, -2960836687051489901
  %175 = lshr i64 %174, 32
  %176 = xor i64 %175, %174
  %177 = and i64 %158, %176
  store i64 %177, ptr %11, align 8
  br label %178
178:
  %179 = phi i64 [ %159, %167 ], [ %149, %148 ], [ %132, %131 ]
  %180 = add nsw i64 %179, -7046029254386353131
  store i64 %180, ptr %12, align 8
  %181 = add i64 %179, 4354685564936845354
  %182 = lshr i64 %181, 32
  %183 = xor i64 %182, %181
  %184 = mul i64 %183, -2960836687051489901
  %185 = lshr i64 %184, 32
  %186 = xor i64 %185, %184
  %187 = mul i64 %186, -2960836687051489901
  %188 = lshr i64 %187, 62
  %189 = mul nuw nsw i64 %188, 10
  %190 = load i64, ptr %10, align 8
  %191 = icmp slt i64 %190, 1
  br i1 %191, label %279, label %219
192:
  %193 = add i64 %223, 4354685564936845354
  %194 = lshr i64 %193, 32
  %195 = xor i64 %194, %193
  %196 = mul i64 %195, -2960836687051489901
  %197 = lshr i64 %196, 32
  %198 = xor i64 %197, %196
  %199 = mul i64 %198, -2960836687051489901
  %200 = lshr i64 %199, 63
  %201 = lshr i64 %224, 32
  %202 = xor i64 %201, %224
  %203 = mul i64 %202, -2960836687051489901
  %204 = lshr i64 %203, 32
  %205 = xor i64 %204, %203
  %206 = mul i64 %205, -2960836687051489901
  %207 = lshr i64 %206, 63
  %208 = add nuw nsw i64 %200, %207
  %209 = shl nuw nsw i64 %208, 2
  %210 = shl nuw nsw i64 1, %209
  br label %211
211:
  %212 = phi i64 [ %210, %192 ], [ 0, %219 ]
  %213 = load i64, ptr %9, align 8
  %214 = add i64 %213, %222
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = mul nsw i64 %216, %212
  store i64 %217, ptr %215, align 8
  %218 = icmp eq i64 %190, %221
  br i1 %218, label %279, label %219
219:
  %220 = phi i64 [ %221, %211 ], [ 0, %178 ]
  %221 = add nuw nsw i64 %220, 1
  %222 = shl i64 %220, 3
  %223 = load i64, ptr %12, align 8
  %224 = add i64 %223, -2691343689449507777
  store i64 %224, ptr %12, align 8
  %225 = add i64 %223, 8709371129873690708
  %226 = lshr i64 %225, 32
  %227 = xor i64 %226, %225
  %228 = mul i64 %227, -2960836687051489901
  %229 = lshr i64 %228, 32
  %230 = xor i64 %229, %228
  %231 = mul i64 %230, -2960836687051489901
  %232 = lshr i64 %231, 32
  %233 = mul nuw nsw i64 %232, 100
  %234 = lshr i64 %233, 32
  %235 = icmp samesign ult i64 %234, %189
  br i1 %235, label %211, label %192
236:
  %237 = phi i64 [ %245, %236 ], [ 4, %79 ]
  %238 = phi i64 [ %237, %236 ], [ 0, %79 ]
  %239 = shl nsw i64 %238, 3
  %240 = add nsw i64 %239, %85
  %241 = add nsw i64 %239, %86
  %242 = inttoptr i64 %240 to ptr
  %243 = load <4 x i64>, ptr %242, align 8
  %244 = inttoptr i64 %241 to ptr
  store <4 x i64> %243, ptr %244, align 8
  %245 = add nuw nsw i64 %237, 4
  %246 = icmp sgt i64 %245, %32
  br i1 %246, label %247, label %236
247:
  %248 = phi i64 [ 0, %79 ], [ %237, %236 ]
  %249 = and i64 %32, 2
  %250 = icmp eq i64 %249, 0
  br i1 %250, label %259, label %251
251:
  %252 = shl nsw i64 %248, 3
  %253 = add nsw i64 %252, %85
  %254 = add nsw i64 %252, %86
  %255 = inttoptr i64 %253 to ptr
  %256 = load <2 x i64>, ptr %255, align 8
  %257 = inttoptr i64 %254 to ptr
  store <2 x i64> %256, ptr %257, align 8
  %258 = or disjoint i64 %248, 2
  br label %259
259:
  %260 = phi i64 [ %258, %251 ], [ %248, %247 ]
  %261 = and i64 %32, 1
  %262 = icmp eq i64 %261, 0
  br i1 %262, label %270, label %263
263:
  %264 = shl i64 %260, 3
  %265 = add i64 %264, %85
  %266 = inttoptr i64 %265 to ptr
  %267 = load i64, ptr %266, align 8
  %268 = add i64 %264, %86
  %269 = inttoptr i64 %268 to ptr
  store i64 %267, ptr %269, align 8
  br label %270
270:
  %271 = load i64, ptr %22, align 8
  %272 = load i64, ptr %4, align 8
  %273 = add nsw i64 %272, 4
  %274 = mul nsw i64 %273, %81
  %275 = add i64 %271, 24
  %276 = add i64 %275, %274
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  br label %88
279:
  %280 = add i64 %33, 8
  %281 = inttoptr i64 %280 to ptr
  %282 = load i64, ptr %281, align 8
  store i64 %282, ptr %12, align 8
  %283 = load i64, ptr %14, align 8
  %284 = load i64, ptr %16, align 8
  %285 = mul nsw i64 %284, %15
  %286 = add nsw i64 %285, %2
  br i1 %17, label %498, label %487
287:
  %288 = load i64, ptr %14, align 8
  %289 = load i64, ptr %0, align 8
  %290 = inttoptr i64 %289 to ptr
  %291 = tail call i64 %290(i64 %24, i64 %1, i64 %288)
  %292 = load i64, ptr %25, align 8
  %293 = inttoptr i64 %292 to ptr
  %294 = load i64, ptr %293, align 8
  %295 = icmp eq i64 %294, 0
  %296 = select i1 %295, i64 %291, i64 1
  %297 = icmp eq i64 %296, 0
  br i1 %297, label %298, label %534
298:
  %299 = load i64, ptr %10, align 8
  %300 = icmp slt i64 %299, 1
  br i1 %300, label %534, label %301
301:
  %302 = load i64, ptr %26, align 8
  %303 = load i64, ptr %9, align 8
  %304 = load i64, ptr %13, align 8
  %305 = icmp eq i64 %304, 0
  br label %306
306:
  %307 = phi i64 [ 0, %301 ], [ %320, %306 ]
  %308 = phi i64 [ 0, %301 ], [ %309, %306 ]
  %309 = add nuw nsw i64 %308, 1
  %310 = shl i64 %308, 3
  %311 = add i64 %310, %302
  %312 = inttoptr i64 %311 to ptr
  %313 = load i64, ptr %312, align 8
  %314 = add i64 %310, %303
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = tail call i64 @llvm.smin.i64(i64 %313, i64 1)
  %318 = select i1 %305, i64 %317, i64 %313
  %319 = mul nsw i64 %318, %316
  %320 = add nsw i64 %319, %307
  %321 = icmp eq i64 %309, %299
  br i1 %321, label %322, label %306
322:
  %323 = icmp eq i64 %320, 0
  br i1 %323, label %534, label %427
324:
  %325 = phi i64 [ %342, %324 ], [ %452, %427 ]
  %326 = phi i64 [ %336, %324 ], [ %447, %427 ]
  %327 = phi i64 [ %330, %324 ], [ %441, %427 ]
  %328 = phi i64 [ %332, %324 ], [ 0, %427 ]
  %329 = phi i64 [ %331, %324 ], [ 0, %427 ]
  %330 = sub nsw i64 %327, %325
  %331 = add nsw i64 %329, %326
  %332 = add nuw nsw i64 %328, 1
  %333 = shl i64 %332, 3
  %334 = add i64 %333, %442
  %335 = inttoptr i64 %334 to ptr
  %336 = load i64, ptr %335, align 8
  %337 = add i64 %333, %443
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = tail call i64 @llvm.smin.i64(i64 %336, i64 1)
  %341 = select i1 %445, i64 %340, i64 %336
  %342 = mul nsw i64 %341, %339
  %343 = icmp slt i64 %330, %342
  br i1 %343, label %344, label %324
344:
  %345 = phi i64 [ 0, %427 ], [ %331, %324 ]
  %346 = phi i64 [ %447, %427 ], [ %336, %324 ]
  store i64 %432, ptr %12, align 8
  %347 = add i64 %430, -2691343689449507777
  %348 = lshr i64 %347, 32
  %349 = xor i64 %348, %347
  %350 = mul i64 %349, -2960836687051489901
  %351 = lshr i64 %350, 32
  %352 = xor i64 %351, %350
  %353 = mul i64 %352, -2960836687051489901
  %354 = lshr i64 %353, 32
  %355 = mul i64 %346, %354
  %356 = lshr i64 %355, 32
  %357 = add nsw i64 %356, %345
  %358 = load i64, ptr %27, align 8
  %359 = load i64, ptr %4, align 8
  %360 = shl nsw i64 %359, 3
  %361 = load i64, ptr %28, align 8
  %362 = shl i64 %357, 3
  %363 = add i64 %361, %362
  %364 = inttoptr i64 %363 to ptr
  %365 = load i64, ptr %364, align 8
  %366 = mul nsw i64 %360, %365
  %367 = add nsw i64 %366, %358
  %368 = load i64, ptr %11, align 8
  %369 = icmp eq i64 %368, 0
  br i1 %369, label %382, label %370
370:
  %371 = load i64, ptr %14, align 8
  %372 = load i64, ptr %29, align 8
  %373 = inttoptr i64 %372 to ptr
  %374 = tail call i64 %373(i64 %24, i64 %1, i64 %371, i64 %367)
  %375 = load i64, ptr %11, align 8
  %376 = and i64 %375, %374
  %377 = icmp ne i64 %376, 0
  %378 = icmp samesign ugt i64 %428, 1
  %379 = select i1 %377, i1 %378, i1 false
  br i1 %379, label %427, label %380
380:
  %381 = load i64, ptr %4, align 8
  br label %382
382:
  %383 = phi i64 [ %381, %380 ], [ %359, %344 ]
  %384 = load i64, ptr %30, align 8
  %385 = load i64, ptr %14, align 8
  store i64 %384, ptr %14, align 8
  store i64 %385, ptr %30, align 8
  %386 = icmp slt i64 %383, 4
  br i1 %386, label %398, label %387
387:
  %388 = phi i64 [ %396, %387 ], [ 4, %382 ]
  %389 = phi i64 [ %388, %387 ], [ 0, %382 ]
  %390 = shl nsw i64 %389, 3
  %391 = add nsw i64 %390, %367
  %392 = add nsw i64 %390, %384
  %393 = inttoptr i64 %391 to ptr
  %394 = load <4 x i64>, ptr %393, align 8
  %395 = inttoptr i64 %392 to ptr
  store <4 x i64> %394, ptr %395, align 8
  %396 = add nuw nsw i64 %388, 4
  %397 = icmp sgt i64 %396, %383
  br i1 %397, label %398, label %387
398:
  %399 = phi i64 [ 0, %382 ], [ %388, %387 ]
  %400 = and i64 %383, 2
  %401 = icmp eq i64 %400, 0
  br i1 %401, label %410, label %402
402:
  %403 = shl nsw i64 %399, 3
  %404 = add nsw i64 %403, %367
  %405 = add nsw i64 %403, %384
  %406 = inttoptr i64 %404 to ptr
  %407 = load <2 x i64>, ptr %406, align 8
  %408 = inttoptr i64 %405 to ptr
  store <2 x i64> %407, ptr %408, align 8
  %409 = or disjoint i64 %399, 2
  br label %410
410:
  %411 = phi i64 [ %409, %402 ], [ %399, %398 ]
  %412 = and i64 %383, 1
  %413 = icmp eq i64 %412, 0
  br i1 %413, label %421, label %414
414:
  %415 = shl i64 %411, 3
  %416 = add i64 %415, %367
  %417 = inttoptr i64 %416 to ptr
  %418 = load i64, ptr %417, align 8
  %419 = add i64 %415, %384
  %420 = inttoptr i64 %419 to ptr
  store i64 %418, ptr %420, align 8
  br label %421
421:
  %422 = load i64, ptr %16, align 8
  %423 = add nsw i64 %422, 1
  store i64 %423, ptr %16, align 8
  %424 = load i64, ptr %14, align 8
  %425 = mul nsw i64 %423, %15
  %426 = add nsw i64 %425, %2
  br i1 %17, label %465, label %454
427:
  %428 = phi i64 [ %429, %370 ], [ 8, %322 ]
  %429 = add nsw i64 %428, -1
  %430 = load i64, ptr %12, align 8
  %431 = add nsw i64 %430, -7046029254386353131
  store i64 %431, ptr %12, align 8
  %432 = add i64 %430, 4354685564936845354
  %433 = lshr i64 %432, 32
  %434 = xor i64 %433, %432
  %435 = mul i64 %434, -2960836687051489901
  %436 = lshr i64 %435, 32
  %437 = xor i64 %436, %435
  %438 = mul i64 %437, -2960836687051489901
  %439 = lshr i64 %438, 32
  %440 = xor i64 %439, %438
  %441 = urem i64 %440, %320
  %442 = load i64, ptr %26, align 8
  %443 = load i64, ptr %9, align 8
  %444 = load i64, ptr %13, align 8
  %445 = icmp eq i64 %444, 0
  %446 = inttoptr i64 %442 to ptr
  %447 = load i64, ptr %446, align 8
  %448 = inttoptr i64 %443 to ptr
  %449 = load i64, ptr %448, align 8
  %450 = tail call i64 @llvm.smin.i64(i64 %447, i64 1)
  %451 = select i1 %445, i64 %450, i64 %447
  %452 = mul nsw i64 %451, %449
  %453 = icmp slt i64 %441, %452
  br i1 %453, label %344, label %324
454:
  %455 = phi i64 [ %463, %454 ], [ 4, %421 ]
  %456 = phi i64 [ %455, %454 ], [ 0, %421 ]
  %457 = shl nsw i64 %456, 3
  %458 = add nsw i64 %457, %424
  %459 = add nsw i64 %457, %426
  %460 = inttoptr i64 %458 to ptr
  %461 = load <4 x i64>, ptr %460, align 8
  %462 = inttoptr i64 %459 to ptr
  store <4 x i64> %461, ptr %462, align 8
  %463 = add nuw nsw i64 %455, 4
  %464 = icmp sgt i64 %463, %5
  br i1 %464, label %465, label %454
465:
  %466 = phi i64 [ 0, %421 ], [ %455, %454 ]
  br i1 %19, label %475, label %467
467:
  %468 = shl nsw i64 %466, 3
  %469 = add nsw i64 %468, %424
  %470 = add nsw i64 %468, %426
  %471 = inttoptr i64 %469 to ptr
  %472 = load <2 x i64>, ptr %471, align 8
  %473 = inttoptr i64 %470 to ptr
  store <2 x i64> %472, ptr %473, align 8
  %474 = or disjoint i64 %466, 2
  br label %475
475:
  %476 = phi i64 [ %474, %467 ], [ %466, %465 ]
  br i1 %21, label %523, label %477
477:
  %478 = shl i64 %476, 3
  %479 = add i64 %478, %424
  %480 = inttoptr i64 %479 to ptr
  %481 = load i64, ptr %480, align 8
  %482 = add i64 %478, %426
  %483 = inttoptr i64 %482 to ptr
  store i64 %481, ptr %483, align 8
  br label %523
484:
  %485 = load i64, ptr %34, align 8
  %486 = icmp slt i64 %485, 0
  br i1 %486, label %534, label %527
487:
  %488 = phi i64 [ %496, %487 ], [ 4, %279 ]
  %489 = phi i64 [ %488, %487 ], [ 0, %279 ]
  %490 = shl nsw i64 %489, 3
  %491 = add nsw i64 %490, %283
  %492 = add nsw i64 %490, %286
  %493 = inttoptr i64 %491 to ptr
  %494 = load <4 x i64>, ptr %493, align 8
  %495 = inttoptr i64 %492 to ptr
  store <4 x i64> %494, ptr %495, align 8
  %496 = add nuw nsw i64 %488, 4
  %497 = icmp sgt i64 %496, %5
  br i1 %497, label %498, label %487
498:
  %499 = phi i64 [ 0, %279 ], [ %488, %487 ]
  br i1 %19, label %508, label %500
500:
  %501 = shl nsw i64 %499, 3
  %502 = add nsw i64 %501, %283
  %503 = add nsw i64 %501, %286
  %504 = inttoptr i64 %502 to ptr
  %505 = load <2 x i64>, ptr %504, align 8
  %506 = inttoptr i64 %503 to ptr
  store <2 x i64> %505, ptr %506, align 8
  %507 = or disjoint i64 %499, 2
  br label %508
508:
  %509 = phi i64 [ %507, %500 ], [ %499, %498 ]
  br i1 %21, label %517, label %510
510:
  %511 = shl i64 %509, 3
  %512 = add i64 %511, %283
  %513 = inttoptr i64 %512 to ptr
  %514 = load i64, ptr %513, align 8
  %515 = add i64 %511, %286
  %516 = inttoptr i64 %515 to ptr
  store i64 %514, ptr %516, align 8
  br label %517
517:
  %518 = add i64 %33, 24
  %519 = inttoptr i64 %518 to ptr
  %520 = load i64, ptr %16, align 8
  %521 = load i64, ptr %519, align 8
  %522 = icmp slt i64 %520, %521
  br i1 %522, label %287, label %484
523:
  %524 = load i64, ptr %16, align 8
  %525 = load i64, ptr %519, align 8
  %526 = icmp slt i64 %524, %525
  br i1 %526, label %287, label %484
527:
  %528 = load i64, ptr %22, align 8
  %529 = shl nsw i64 %485, 3
  %530 = load i64, ptr %4, align 8
  %531 = add nsw i64 %530, 4
  %532 = mul nsw i64 %529, %531
  %533 = add nsw i64 %532, %528
  br label %31
534:
  %535 = phi i64 [ 8, %322 ], [ 8, %298 ], [ %296, %287 ], [ 0, %484 ]
  ret i64 %535
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
