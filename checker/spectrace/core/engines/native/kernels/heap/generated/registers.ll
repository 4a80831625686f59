; made from 892044a537030d9151126ca3de83992469153f7c2867fbbd67dc5edc96dfe0db
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @may_set_register(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 1
  %4 = icmp eq i64 %3, 0
  %5 = ashr i64 %1, 7
  %6 = and i64 %5, -2
  %7 = select i1 %4, i64 %6, i64 %1
  %8 = add nsw i64 %7, 8
  br i1 %4, label %15, label %24
9:
  %10 = and i64 %1, 2
  %11 = icmp eq i64 %10, 0
  %12 = select i1 %11, i64 4, i64 254
  %13 = and i64 %12, %1
  %14 = icmp eq i64 %13, 6
  br label %18
15:
  %16 = and i64 %1, 254
  %17 = icmp eq i64 %16, 10
  br i1 %17, label %18, label %9
18:
  %19 = phi i1 [ false, %15 ], [ %14, %9 ]
  %20 = icmp slt i64 %6, 2097144
  %21 = and i1 %20, %19
  %22 = shl i64 %8, 3
  %23 = select i1 %21, i64 %22, i64 24
  br label %28
24:
  %25 = icmp sgt i64 %1, 2097143
  %26 = icmp eq i64 %8, 3
  %27 = select i1 %25, i1 true, i1 %26
  br i1 %27, label %28, label %36
28:
  %29 = phi i64 [ %23, %18 ], [ 24, %24 ]
  %30 = add i64 %0, 512
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = add i64 %32, %29
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  br label %36
36:
  %37 = phi i64 [ %35, %28 ], [ 1, %24 ]
  ret i64 %37
}
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = add i64 %1, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = sub nsw i64 %8, %2
  %10 = shl i64 %9, 31
  %11 = and i64 %10, -8589934592
  %12 = or disjoint i64 %11, 4294967299
  %13 = add nsw i64 %1, 35914240
  %14 = xor i64 %11, -7046029258681320426
  %15 = zext i64 %14 to i128
  %16 = mul nuw i128 %15, 15485907386658061697
  %17 = lshr i128 %16, 64
  %18 = xor i128 %17, %16
  %19 = trunc i128 %18 to i64
  %20 = and i64 %19, 32752
  %21 = add nsw i64 %13, %20
  %22 = add i64 %21, 8
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = inttoptr i64 %21 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = and i64 %24, 4294967295
  %28 = icmp ne i64 %26, %12
  %29 = icmp ne i64 %27, 18
  %30 = or i1 %28, %29
  %31 = lshr i64 %24, 32
  %32 = icmp eq i64 %31, 0
  %33 = or i1 %32, %30
  br i1 %33, label %45, label %34
34:
  %35 = add i64 %1, 40
  %36 = inttoptr i64 %35 to ptr
  br label %68
37:
  %38 = add i64 %1, 40
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = or i64 %40, 1
  store i64 %41, ptr %39, align 8
  br label %67
42:
  store i64 0, ptr %4, align 8
  call fastcc void @1(ptr %4, i64 %1, i64 %8, i64 0)
  %43 = load i64, ptr %52, align 8
  %44 = icmp eq i64 %43, 0
  br i1 %44, label %63, label %67
45:
  %46 = or disjoint i64 %11, 4294967296
  %47 = icmp sgt i64 %46, 144115205255725055
  br i1 %47, label %37, label %48
48:
  %49 = ashr i64 %10, 33
  %50 = icmp slt i64 %49, 1
  %51 = add i64 %1, 40
  %52 = inttoptr i64 %51 to ptr
  br i1 %50, label %42, label %53
53:
  %54 = phi i64 [ %61, %53 ], [ %8, %48 ]
  %55 = phi i64 [ %56, %53 ], [ 1, %48 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = inttoptr i64 %54 to ptr
  %58 = trunc i64 %55 to i32
  %59 = shl i32 %58, 1
  %60 = or disjoint i32 %59, 1
  store i32 %60, ptr %57, align 4
  %61 = add nsw i64 %54, 4
  store i64 %61, ptr %7, align 8
  %62 = icmp eq i64 %55, %49
  br i1 %62, label %42, label %53
63:
  %64 = load i64, ptr %4, align 8
  store i64 %12, ptr %25, align 8
  %65 = shl i64 %64, 32
  %66 = or disjoint i64 %65, 18
  store i64 %66, ptr %23, align 8
  br label %68
67:
  br label %73
68:
  %69 = phi ptr [ %52, %63 ], [ %36, %34 ]
  %70 = phi i64 [ %64, %63 ], [ %31, %34 ]
  %71 = load i64, ptr %69, align 8
  %72 = icmp eq i64 %71, 0
  br i1 %72, label %74, label %73
73:
  store i64 %2, ptr %7, align 8
  br label %76
74:
  store i64 0, ptr %5, align 8
  call fastcc void @1(ptr %5, i64 %1, i64 %2, i64 %70)
  %75 = load i64, ptr %5, align 8
  br label %76
76:
  %77 = phi i64 [ 0, %73 ], [ %75, %74 ]
  store i64 %77, ptr %0, align 8
  ret void
}
define internal fastcc void @1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %2
  %14 = ashr i64 %13, 2
  store i64 %2, ptr %11, align 8
  %15 = shl i64 %14, 32
  %16 = or i64 %15, %3
  %17 = xor i64 %16, -7046029254386353131
  %18 = icmp sgt i64 %14, 3
  br i1 %18, label %19, label %309
19:
  %20 = add i64 %2, 8
  %21 = add nsw i64 %14, -8
  br label %289
22:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %23 = add i64 %1, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %285
27:
  %28 = load i64, ptr %8, align 8
  %29 = and i64 %13, -4
  %30 = add nsw i64 %29, 7
  %31 = and i64 %30, -8
  %32 = add nsw i64 %31, 8
  %33 = add i64 %28, 416
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %195, label %37
37:
  %38 = add i64 %28, 96
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = shl nuw nsw i64 %340, 7
  %42 = or disjoint i64 %41, 8
  %43 = add i64 %42, %40
  %44 = add i64 %28, 104
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = inttoptr i64 %46 to ptr
  %48 = tail call i64 %47(i64 %43)
  %49 = add i64 %28, 120
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, %341
  %53 = inttoptr i64 %52 to ptr
  %54 = load atomic i64, ptr %53 acquire, align 8
  %55 = add i64 %28, 80
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add nsw i64 %54, -8
  %59 = shl i64 %348, %58
  %60 = add nsw i64 %59, %57
  %61 = shl nsw i64 -1, %58
  %62 = xor i64 %61, -1
  %63 = and i64 %336, %62
  %64 = shl nuw nsw i64 %63, 3
  %65 = add i64 %64, %60
  %66 = inttoptr i64 %65 to ptr
  %67 = load atomic i64, ptr %66 acquire, align 8
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %69, label %228
69:
  %70 = load i64, ptr %8, align 8
  %71 = icmp slt i64 %14, 1
  br i1 %71, label %72, label %169
72:
  %73 = phi i64 [ %3, %69 ], [ %181, %169 ]
  %74 = add i64 %1, 360
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %3, 0
  %78 = select i1 %77, i64 0, i64 8
  %79 = and i64 %76, 8
  %80 = xor i64 %79, %78
  %81 = add nsw i64 %80, %76
  %82 = add nsw i64 %81, %32
  %83 = add i64 %1, 368
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp sgt i64 %82, %85
  br i1 %86, label %95, label %87
87:
  %88 = add i64 %1, 376
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %70, 128
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = icmp eq i64 %90, %93
  br label %95
95:
  %96 = phi i1 [ %94, %87 ], [ false, %72 ]
  %97 = icmp sgt i64 %31, 1023
  br i1 %97, label %102, label %98
98:
  %99 = shl nsw i64 %73, 1
  %100 = icmp sgt i64 %99, %81
  %101 = select i1 %96, i1 %100, i1 false
  br i1 %101, label %102, label %131
102:
  %103 = add nsw i64 %31, 16
  %104 = add i64 %70, 512
  %105 = inttoptr i64 %104 to ptr
  %106 = load atomic i64, ptr %105 acquire, align 8
  %107 = add nsw i64 %106, %103
  %108 = add i64 %70, 88
  %109 = inttoptr i64 %108 to ptr
  %110 = load atomic i64, ptr %109 acquire, align 8
  %111 = shl i64 8, %110
  %112 = add nsw i64 %107, %111
  %113 = add i64 %70, 136
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = icmp sgt i64 %112, %115
  br i1 %116, label %188, label %117
117:
  %118 = atomicrmw add ptr %105, i64 %103 acq_rel, align 8
  %119 = freeze i64 %118
  %120 = add nsw i64 %119, %103
  %121 = load atomic i64, ptr %109 acquire, align 8
  %122 = shl i64 8, %121
  %123 = add nsw i64 %120, %122
  %124 = load i64, ptr %114, align 8
  %125 = icmp sgt i64 %123, %124
  br i1 %125, label %188, label %126
126:
  %127 = icmp eq i64 %119, 0
  %128 = and i64 %119, 8
  %129 = xor i64 %128, %78
  %130 = add nsw i64 %129, %119
  br i1 %127, label %188, label %183
131:
  br i1 %96, label %166, label %132
132:
  %133 = add i64 %70, 512
  %134 = inttoptr i64 %133 to ptr
  %135 = load atomic i64, ptr %134 acquire, align 8
  %136 = add nsw i64 %135, 4096
  %137 = add i64 %70, 88
  %138 = inttoptr i64 %137 to ptr
  %139 = load atomic i64, ptr %138 acquire, align 8
  %140 = shl i64 8, %139
  %141 = add nsw i64 %136, %140
  %142 = add i64 %70, 136
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = icmp sgt i64 %141, %144
  br i1 %145, label %188, label %146
146:
  %147 = atomicrmw add ptr %134, i64 4096 acq_rel, align 8
  %148 = add nsw i64 %147, 4096
  %149 = load atomic i64, ptr %138 acquire, align 8
  %150 = shl i64 8, %149
  %151 = add nsw i64 %150, %148
  %152 = load i64, ptr %143, align 8
  %153 = icmp sgt i64 %151, %152
  %154 = icmp eq i64 %147, 0
  %155 = or i1 %154, %153
  br i1 %155, label %188, label %156
156:
  %157 = and i64 %147, 8
  %158 = xor i64 %157, %78
  %159 = add nsw i64 %158, %147
  store i64 %148, ptr %84, align 8
  %160 = add i64 %70, 128
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = add i64 %1, 376
  %164 = inttoptr i64 %163 to ptr
  store i64 %162, ptr %164, align 8
  %165 = add nsw i64 %159, %32
  br label %166
166:
  %167 = phi i64 [ %165, %156 ], [ %82, %131 ]
  %168 = phi i64 [ %159, %156 ], [ %81, %131 ]
  store i64 %167, ptr %75, align 8
  br label %183
169:
  %170 = phi i64 [ %181, %169 ], [ %3, %69 ]
  %171 = phi i64 [ %172, %169 ], [ 0, %69 ]
  %172 = add nuw nsw i64 %171, 1
  %173 = shl i64 %171, 2
  %174 = add i64 %173, %2
  %175 = inttoptr i64 %174 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = zext i32 %176 to i64
  %178 = and i64 %177, 3
  %179 = icmp eq i64 %178, 0
  %180 = select i1 %179, i64 %177, i64 0
  %181 = tail call i64 @llvm.smax.i64(i64 %180, i64 %170)
  %182 = icmp eq i64 %14, %172
  br i1 %182, label %72, label %169
183:
  %184 = phi i64 [ %130, %126 ], [ %168, %166 ]
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %188, label %186
186:
  store i64 0, ptr %5, align 8
  call fastcc void @2(ptr %5, i64 %28, i64 %184, i64 %2, i64 %14, i64 %3, i64 %336)
  %187 = load i64, ptr %5, align 8
  br label %188
188:
  %189 = phi i64 [ %187, %186 ], [ 0, %183 ], [ 0, %117 ], [ %234, %283 ], [ 0, %146 ], [ 0, %126 ], [ 0, %102 ], [ 0, %132 ]
  %190 = add i64 %28, 112
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = inttoptr i64 %192 to ptr
  %194 = tail call i64 %193(i64 %43)
  br label %216
195:
  %196 = add i64 %28, 512
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = icmp eq i64 %3, 0
  %200 = select i1 %199, i64 0, i64 8
  %201 = and i64 %198, 8
  %202 = xor i64 %201, %200
  %203 = add nsw i64 %202, %198
  %204 = add nsw i64 %203, %32
  %205 = add i64 %28, 88
  %206 = inttoptr i64 %205 to ptr
  %207 = load atomic i64, ptr %206 acquire, align 8
  %208 = shl i64 8, %207
  %209 = add nsw i64 %204, %208
  %210 = add i64 %28, 136
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = icmp sgt i64 %209, %212
  br i1 %213, label %219, label %214
214:
  store i64 0, ptr %6, align 8
  call fastcc void @2(ptr %6, i64 %28, i64 %203, i64 %2, i64 %14, i64 %3, i64 %336)
  %215 = load i64, ptr %6, align 8
  store atomic i64 %204, ptr %197 release, align 8
  br label %216
216:
  %217 = phi i64 [ %189, %188 ], [ %215, %214 ]
  %218 = icmp eq i64 %217, 0
  br i1 %218, label %219, label %285
219:
  %220 = add i64 %28, 144
  %221 = inttoptr i64 %220 to ptr
  store i64 1, ptr %221, align 8
  %222 = add i64 %28, 64
  %223 = inttoptr i64 %222 to ptr
  store i64 1, ptr %223, align 8
  %224 = add i64 %28, 72
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = inttoptr i64 %226 to ptr
  store i64 1, ptr %227, align 8
  store i64 2, ptr %24, align 8
  br label %285
228:
  %229 = phi i64 [ %248, %242 ], [ %67, %37 ]
  %230 = phi i64 [ %244, %242 ], [ %63, %37 ]
  %231 = lshr i64 %229, 32
  %232 = icmp eq i64 %231, %336
  br i1 %232, label %233, label %242
233:
  %234 = and i64 %229, 4294967295
  %235 = shl nuw nsw i64 %234, 1
  %236 = add nsw i64 %235, %28
  %237 = inttoptr i64 %236 to ptr
  %238 = load i32, ptr %237, align 4
  %239 = lshr i32 %238, 1
  %240 = zext nneg i32 %239 to i64
  %241 = icmp eq i64 %14, %240
  br i1 %241, label %250, label %242
242:
  %243 = add nuw nsw i64 %230, 1
  %244 = and i64 %243, %62
  %245 = shl i64 %244, 3
  %246 = add i64 %245, %60
  %247 = inttoptr i64 %246 to ptr
  %248 = load atomic i64, ptr %247 acquire, align 8
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %69, label %228
250:
  %251 = and i64 %229, 7
  %252 = icmp eq i64 %251, 4
  br i1 %252, label %253, label %258
253:
  %254 = add i64 %236, 4
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  br label %258
258:
  %259 = phi i64 [ %257, %253 ], [ 0, %250 ]
  %260 = icmp eq i64 %259, %3
  br i1 %260, label %261, label %242
261:
  %262 = add nsw i64 %236, 8
  br label %263
263:
  %264 = phi i64 [ 0, %261 ], [ %281, %280 ]
  %265 = shl nsw i64 %264, 2
  %266 = add nsw i64 %262, %265
  %267 = add nsw i64 %265, %2
  %268 = inttoptr i64 %266 to ptr
  %269 = load <8 x i32>, ptr %268, align 4
  %270 = inttoptr i64 %267 to ptr
  %271 = load <8 x i32>, ptr %270, align 4
  %272 = icmp ne <8 x i32> %269, %271
  %273 = bitcast <8 x i1> %272 to i8
  %274 = icmp eq i8 %273, 0
  br i1 %274, label %280, label %275
275:
  %276 = tail call i8 @llvm.cttz.i8(i8 %273, i1 true)
  %277 = zext nneg i8 %276 to i64
  %278 = or disjoint i64 %264, %277
  %279 = icmp slt i64 %278, %14
  br i1 %279, label %242, label %283
280:
  %281 = add nuw nsw i64 %264, 8
  %282 = icmp slt i64 %281, %14
  br i1 %282, label %263, label %283
283:
  %284 = icmp eq i64 %234, 0
  br i1 %284, label %69, label %188
285:
  %286 = phi i64 [ 0, %22 ], [ 0, %219 ], [ %217, %216 ]
  br label %287
287:
  %288 = phi i64 [ %366, %415 ], [ %286, %285 ]
  store i64 %288, ptr %0, align 8
  ret void
289:
  %290 = phi i64 [ %306, %289 ], [ %17, %19 ]
  %291 = phi i64 [ %307, %289 ], [ 0, %19 ]
  %292 = shl i64 %291, 2
  %293 = add i64 %292, %2
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 4
  %296 = xor i64 %295, -6884282663029611473
  %297 = add i64 %20, %292
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, %290
  %301 = zext i64 %296 to i128
  %302 = zext i64 %300 to i128
  %303 = mul nuw i128 %302, %301
  %304 = lshr i128 %303, 64
  %305 = xor i128 %304, %303
  %306 = trunc i128 %305 to i64
  %307 = add nuw nsw i64 %291, 4
  %308 = icmp sgt i64 %291, %21
  br i1 %308, label %309, label %289
309:
  %310 = phi i64 [ %17, %4 ], [ %306, %289 ]
  %311 = phi i64 [ 0, %4 ], [ %307, %289 ]
  %312 = icmp slt i64 %311, %14
  br i1 %312, label %313, label %329
313:
  %314 = phi i64 [ %326, %313 ], [ %310, %309 ]
  %315 = phi i64 [ %327, %313 ], [ %311, %309 ]
  %316 = shl i64 %315, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %314, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %315, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %310, %309 ], [ %326, %313 ]
  %331 = zext i64 %330 to i128
  %332 = mul nuw i128 %331, 15485907386658061715
  %333 = lshr i128 %332, 64
  %334 = xor i128 %333, %332
  %335 = trunc i128 %334 to i64
  %336 = and i64 %335, 4294967295
  %337 = add i64 %9, 120
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = lshr i64 %336, 24
  %341 = shl nuw nsw i64 %340, 3
  %342 = add i64 %341, %339
  %343 = inttoptr i64 %342 to ptr
  %344 = load atomic i64, ptr %343 acquire, align 8
  %345 = add i64 %9, 80
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = or disjoint i64 %341, 2048
  %349 = add nsw i64 %344, -8
  %350 = shl i64 %348, %349
  %351 = add nsw i64 %350, %347
  %352 = shl nsw i64 -1, %349
  %353 = xor i64 %352, -1
  %354 = and i64 %336, %353
  %355 = shl nuw nsw i64 %354, 3
  %356 = add i64 %351, %355
  %357 = inttoptr i64 %356 to ptr
  %358 = load atomic i64, ptr %357 acquire, align 8
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %22, label %360
360:
  %361 = phi i64 [ %380, %374 ], [ %358, %329 ]
  %362 = phi i64 [ %376, %374 ], [ %354, %329 ]
  %363 = lshr i64 %361, 32
  %364 = icmp eq i64 %363, %336
  br i1 %364, label %365, label %374
365:
  %366 = and i64 %361, 4294967295
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %9
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = lshr i32 %370, 1
  %372 = zext nneg i32 %371 to i64
  %373 = icmp eq i64 %14, %372
  br i1 %373, label %382, label %374
374:
  %375 = add nuw nsw i64 %362, 1
  %376 = and i64 %375, %353
  %377 = shl i64 %376, 3
  %378 = add i64 %351, %377
  %379 = inttoptr i64 %378 to ptr
  %380 = load atomic i64, ptr %379 acquire, align 8
  %381 = icmp eq i64 %380, 0
  br i1 %381, label %22, label %360
382:
  %383 = and i64 %361, 7
  %384 = icmp eq i64 %383, 4
  br i1 %384, label %385, label %390
385:
  %386 = add i64 %368, 4
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = zext i32 %388 to i64
  br label %390
390:
  %391 = phi i64 [ %389, %385 ], [ 0, %382 ]
  %392 = icmp eq i64 %391, %3
  br i1 %392, label %393, label %374
393:
  %394 = add nsw i64 %368, 8
  br label %395
395:
  %396 = phi i64 [ 0, %393 ], [ %413, %412 ]
  %397 = shl nsw i64 %396, 2
  %398 = add nsw i64 %394, %397
  %399 = add nsw i64 %397, %2
  %400 = inttoptr i64 %398 to ptr
  %401 = load <8 x i32>, ptr %400, align 4
  %402 = inttoptr i64 %399 to ptr
  %403 = load <8 x i32>, ptr %402, align 4
  %404 = icmp ne <8 x i32> %401, %403
  %405 = bitcast <8 x i1> %404 to i8
  %406 = icmp eq i8 %405, 0
  br i1 %406, label %412, label %407
407:
  %408 = tail call i8 @llvm.cttz.i8(i8 %405, i1 true)
  %409 = zext nneg i8 %408 to i64
  %410 = or disjoint i64 %396, %409
  %411 = icmp slt i64 %410, %14
  br i1 %411, label %374, label %415
412:
  %413 = add nuw nsw i64 %396, 8
  %414 = icmp slt i64 %413, %14
  br i1 %414, label %395, label %415
415:
  %416 = icmp eq i64 %366, 0
  br i1 %416, label %22, label %287
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %10, label %108
10:
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %12, label %39
12:
  %13 = icmp eq i64 %4, 0
  br i1 %13, label %14, label %18
14:
  %15 = inttoptr i64 %8 to ptr
  store i32 1, ptr %15, align 4
  %16 = add i64 %8, 4
  %17 = inttoptr i64 %16 to ptr
  store i32 14, ptr %17, align 4
  br label %78
18:
  %19 = phi i64 [ 14, %12 ], [ %63, %39 ]
  %20 = inttoptr i64 %3 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = icmp eq i32 %21, 3
  br i1 %22, label %23, label %34
23:
  %24 = shl nsw i64 %4, 2
  %25 = add i64 %3, -4
  %26 = add i64 %25, %24
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = shl nsw i64 %4, 1
  %31 = and i64 %30, 4294967294
  %32 = or disjoint i64 %31, 1
  %33 = icmp eq i64 %32, %29
  br label %34
34:
  %35 = phi i1 [ %33, %23 ], [ false, %18 ]
  %36 = icmp eq i64 %19, 1
  %37 = select i1 %35, i1 %36, i1 false
  %38 = zext i1 %37 to i64
  br label %65
39:
  %40 = phi i64 [ %63, %39 ], [ 14, %10 ]
  %41 = phi i64 [ %42, %39 ], [ 0, %10 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 2
  %44 = add i64 %43, %3
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = and i32 %46, 1
  %49 = icmp ne i32 %48, 0
  %50 = and i64 %47, 255
  %51 = icmp eq i64 %50, 10
  %52 = or i1 %49, %51
  %53 = and i32 %46, 2
  %54 = icmp eq i32 %53, 0
  %55 = select i1 %54, i64 4, i64 255
  %56 = and i64 %55, %47
  %57 = select i1 %52, i64 1, i64 %56
  %58 = icmp eq i64 %57, %40
  %59 = icmp eq i64 %57, 14
  %60 = or i1 %58, %59
  %61 = icmp eq i64 %40, 14
  %62 = select i1 %61, i64 %57, i64 255
  %63 = select i1 %60, i64 %40, i64 %62
  %64 = icmp eq i64 %4, %42
  br i1 %64, label %18, label %39
65:
  %66 = phi i64 [ %114, %108 ], [ %38, %34 ]
  %67 = phi i64 [ %5, %108 ], [ %19, %34 ]
  %68 = shl nsw i64 %4, 1
  %69 = or i64 %66, %68
  %70 = trunc i64 %69 to i32
  %71 = inttoptr i64 %8 to ptr
  store i32 %70, ptr %71, align 4
  %72 = trunc i64 %67 to i32
  %73 = add i64 %8, 4
  %74 = inttoptr i64 %73 to ptr
  store i32 %72, ptr %74, align 4
  %75 = icmp slt i64 %4, 1
  br i1 %75, label %78, label %76
76:
  %77 = add nsw i64 %8, 8
  br label %115
78:
  %79 = add nsw i64 %8, 256
  %80 = inttoptr i64 %79 to ptr
  tail call void @llvm.prefetch.p0(ptr %80, i32 0, i32 3, i32 1)
  %81 = ashr i64 %2, 1
  %82 = lshr i64 %6, 24
  %83 = add i64 %1, 120
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = shl nuw nsw i64 %82, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %1, 96
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %82, 7
  %94 = add nsw i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add nsw i64 %96, 1
  %98 = shl nsw i64 %97, 1
  %99 = add nsw i64 %89, -8
  %100 = shl nuw i64 1, %99
  %101 = icmp sgt i64 %98, %100
  br i1 %101, label %125, label %102
102:
  %103 = add i64 %1, 80
  %104 = inttoptr i64 %103 to ptr
  %105 = or disjoint i64 %86, 2048
  br label %221
106:
  %107 = phi i64 [ %81, %252 ], [ 0, %254 ], [ 0, %258 ]
  store i64 %107, ptr %0, align 8
  ret void
108:
  %109 = shl nsw i64 %5, 1
  %110 = add nsw i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 1
  %114 = zext nneg i32 %113 to i64
  br label %65
115:
  %116 = phi i64 [ 0, %76 ], [ %117, %115 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %3
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = add i64 %77, %118
  %123 = inttoptr i64 %122 to ptr
  store i32 %121, ptr %123, align 4
  %124 = icmp eq i64 %117, %4
  br i1 %124, label %78, label %115
125:
  %126 = shl i64 16, %89
  %127 = add i64 %1, 136
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp sgt i64 %126, %129
  br i1 %130, label %254, label %131
131:
  %132 = add i64 %1, 80
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = or disjoint i64 %86, 2048
  %136 = shl i64 %135, %99
  %137 = add nsw i64 %134, %136
  %138 = icmp eq i64 %99, 63
  %139 = select i1 %138, i64 0, i64 %100
  %140 = icmp sgt i64 %139, 0
  br i1 %140, label %141, label %162
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %185
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %191, 32
  %150 = and i64 %149, %145
  %151 = shl nuw nsw i64 %150, 3
  %152 = add i64 %148, %151
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %202, label %193
156:
  %157 = icmp eq i64 %187, %139
  br i1 %157, label %158, label %185
158:
  %159 = load i64, ptr %84, align 8
  %160 = add i64 %159, %86
  %161 = inttoptr i64 %160 to ptr
  br label %162
162:
  %163 = phi ptr [ %161, %158 ], [ %88, %131 ]
  %164 = atomicrmw add ptr %163, i64 1 acq_rel, align 8
  %165 = add nsw i64 %89, 1
  br label %204
166:
  %167 = add i64 %1, 88
  %168 = inttoptr i64 %167 to ptr
  store atomic i64 %219, ptr %168 release, align 8
  %169 = icmp sgt i64 %214, %89
  %170 = icmp sgt i64 %89, 12
  %171 = and i1 %170, %169
  br i1 %171, label %172, label %221
172:
  %173 = load i64, ptr %133, align 8
  %174 = shl i64 2048, %99
  %175 = add nsw i64 %173, %174
  %176 = add i64 %1, 152
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = shl i64 8, %89
  %180 = add i64 %1, 160
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = inttoptr i64 %178 to ptr
  %184 = tail call i64 %183(i64 %175, i64 %179, i64 %182)
  br label %221
185:
  %186 = phi i64 [ 0, %141 ], [ %187, %156 ]
  %187 = add nuw nsw i64 %186, 1
  %188 = shl i64 %186, 3
  %189 = add i64 %137, %188
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = icmp eq i64 %191, 0
  br i1 %192, label %156, label %146
193:
  %194 = phi i64 [ %196, %193 ], [ %150, %146 ]
  %195 = add nuw nsw i64 %194, 1
  %196 = and i64 %195, %145
  %197 = shl i64 %196, 3
  %198 = add i64 %197, %148
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = icmp eq i64 %200, 0
  br i1 %201, label %202, label %193
202:
  %203 = phi ptr [ %153, %146 ], [ %199, %193 ]
  store atomic i64 %191, ptr %203 release, align 8
  br label %156
204:
  %205 = phi i64 [ %165, %162 ], [ %219, %204 ]
  %206 = phi i64 [ %165, %162 ], [ %214, %204 ]
  %207 = phi i64 [ 0, %162 ], [ %208, %204 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = load i64, ptr %84, align 8
  %211 = add i64 %210, %209
  %212 = inttoptr i64 %211 to ptr
  %213 = load atomic i64, ptr %212 acquire, align 8
  %214 = tail call i64 @llvm.smin.i64(i64 %213, i64 %206)
  %215 = load i64, ptr %84, align 8
  %216 = add i64 %215, %209
  %217 = inttoptr i64 %216 to ptr
  %218 = load atomic i64, ptr %217 acquire, align 8
  %219 = tail call i64 @llvm.smax.i64(i64 %218, i64 %205)
  %220 = icmp eq i64 %208, 256
  br i1 %220, label %166, label %204
221:
  %222 = phi i64 [ %105, %102 ], [ %135, %166 ], [ %135, %172 ]
  %223 = phi ptr [ %104, %102 ], [ %133, %166 ], [ %133, %172 ]
  %224 = phi i64 [ %89, %102 ], [ %165, %166 ], [ %165, %172 ]
  %225 = load i64, ptr %91, align 8
  %226 = add nsw i64 %225, %93
  %227 = inttoptr i64 %226 to ptr
  store i64 %97, ptr %227, align 8
  %228 = load i64, ptr %223, align 8
  %229 = add nsw i64 %224, -8
  %230 = shl i64 %222, %229
  %231 = add nsw i64 %228, %230
  %232 = shl nuw i64 %6, 32
  %233 = or i64 %232, %81
  %234 = shl nsw i64 -1, %229
  %235 = xor i64 %234, -1
  %236 = lshr i64 %233, 32
  %237 = and i64 %236, %235
  %238 = shl nuw nsw i64 %237, 3
  %239 = add i64 %231, %238
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = icmp eq i64 %241, 0
  br i1 %242, label %252, label %243
243:
  %244 = phi i64 [ %246, %243 ], [ %237, %221 ]
  %245 = add nuw nsw i64 %244, 1
  %246 = and i64 %245, %235
  %247 = shl i64 %246, 3
  %248 = add i64 %247, %231
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp eq i64 %250, 0
  br i1 %251, label %252, label %243
252:
  %253 = phi ptr [ %240, %221 ], [ %249, %243 ]
  store atomic i64 %233, ptr %253 release, align 8
  br label %106
254:
  %255 = icmp sgt i64 %4, -2
  br i1 %255, label %256, label %106
256:
  %257 = add nsw i64 %4, 2
  br label %258
258:
  %259 = phi i64 [ %261, %258 ], [ %257, %256 ]
  %260 = phi i64 [ %262, %258 ], [ 0, %256 ]
  %261 = add nsw i64 %259, -1
  %262 = add nuw nsw i64 %260, 1
  %263 = shl i64 %260, 2
  %264 = add i64 %263, %8
  %265 = inttoptr i64 %264 to ptr
  store i32 0, ptr %265, align 4
  %266 = icmp samesign ugt i64 %259, 1
  br i1 %266, label %258, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @get_register(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = add i64 %0, 512
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = and i64 %1, 1
  %8 = icmp eq i64 %7, 0
  %9 = ashr i64 %1, 7
  %10 = and i64 %9, -2
  %11 = select i1 %8, i64 %10, i64 %1
  %12 = freeze i64 %11
  br i1 %8, label %19, label %22
13:
  %14 = and i64 %1, 2
  %15 = icmp eq i64 %14, 0
  %16 = select i1 %15, i64 4, i64 254
  %17 = and i64 %16, %1
  %18 = icmp eq i64 %17, 6
  br label %22
19:
  %20 = and i64 %1, 254
  %21 = icmp eq i64 %20, 10
  br i1 %21, label %22, label %13
22:
  %23 = phi i1 [ true, %2 ], [ %18, %13 ], [ false, %19 ]
  %24 = icmp slt i64 %12, 2097144
  %25 = and i1 %24, %23
  %26 = shl i64 %12, 3
  %27 = add i64 %26, 64
  %28 = select i1 %25, i64 %27, i64 24
  %29 = add i64 %28, %6
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = icmp slt i64 %31, 4294967296
  br i1 %32, label %127, label %33
33:
  %34 = lshr i64 %31, 32
  %35 = add i64 %0, 32
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = shl nuw i64 %31, 1
  %39 = and i64 %38, 8589934590
  %40 = add nuw nsw i64 %39, 16
  %41 = add i64 %40, %37
  %42 = inttoptr i64 %41 to ptr
  %43 = load i32, ptr %42, align 4
  %44 = zext i32 %43 to i64
  %45 = shl nuw nsw i64 %44, 1
  %46 = add nsw i64 %45, %37
  %47 = inttoptr i64 %46 to ptr
  %48 = load i32, ptr %47, align 4
  %49 = lshr i32 %48, 1
  %50 = zext nneg i32 %49 to i64
  %51 = add nuw nsw i64 %34, %50
  %52 = icmp samesign ugt i64 %51, 16777216
  br i1 %52, label %53, label %58
53:
  %54 = add i64 %0, 40
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = or i64 %56, 1
  store i64 %57, ptr %55, align 8
  br label %127
58:
  %59 = add i64 %0, 48
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add nsw i64 %46, 8
  %63 = add nuw nsw i64 %50, 7
  %64 = lshr i64 %63, 3
  %65 = icmp eq i64 %64, 0
  br i1 %65, label %66, label %71
66:
  %67 = shl nuw nsw i64 %50, 2
  %68 = add nsw i64 %61, %67
  store i64 %68, ptr %60, align 8
  %69 = and i64 %31, 4294967295
  %70 = load i64, ptr %36, align 8
  br label %83
71:
  %72 = phi i64 [ %74, %71 ], [ %64, %58 ]
  %73 = phi i64 [ %75, %71 ], [ 0, %58 ]
  %74 = add nsw i64 %72, -1
  %75 = add nuw nsw i64 %73, 8
  %76 = shl nsw i64 %73, 2
  %77 = add nsw i64 %62, %76
  %78 = add nsw i64 %76, %61
  %79 = inttoptr i64 %77 to ptr
  %80 = load <8 x i32>, ptr %79, align 4
  %81 = inttoptr i64 %78 to ptr
  store <8 x i32> %80, ptr %81, align 4
  %82 = icmp samesign ugt i64 %72, 1
  br i1 %82, label %71, label %66
83:
  %84 = phi i64 [ %97, %83 ], [ %70, %66 ]
  %85 = phi i64 [ %102, %83 ], [ %69, %66 ]
  %86 = phi i64 [ %87, %83 ], [ %34, %66 ]
  %87 = add nsw i64 %86, -1
  %88 = shl nuw nsw i64 %85, 1
  %89 = add i64 %84, 12
  %90 = add i64 %89, %88
  %91 = inttoptr i64 %90 to ptr
  %92 = load i32, ptr %91, align 4
  %93 = add nuw nsw i64 %87, %50
  %94 = shl i64 %93, 2
  %95 = add i64 %94, %61
  %96 = inttoptr i64 %95 to ptr
  store i32 %92, ptr %96, align 4
  %97 = load i64, ptr %36, align 8
  %98 = add nuw nsw i64 %88, 8
  %99 = add i64 %98, %97
  %100 = inttoptr i64 %99 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = zext i32 %101 to i64
  %103 = icmp samesign ugt i64 %86, 1
  br i1 %103, label %83, label %104
104:
  %105 = shl nuw nsw i64 %51, 2
  %106 = add i64 %61, %105
  store i64 %106, ptr %60, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @0(ptr %3, i64 %0, i64 %61)
  %107 = load i64, ptr %3, align 8
  %108 = icmp eq i64 %107, 0
  br i1 %108, label %127, label %126
109:
  %110 = and i64 %1, 2
  %111 = icmp eq i64 %110, 0
  %112 = select i1 %111, i64 4, i64 254
  %113 = and i64 %112, %1
  %114 = freeze i64 %113
  %115 = icmp eq i64 %114, 6
  %116 = and i1 %24, %115
  br i1 %116, label %121, label %122
117:
  %118 = and i64 %1, 254
  %119 = icmp eq i64 %118, 10
  br i1 %119, label %122, label %109
120:
  br i1 %24, label %121, label %122
121:
  br label %122
122:
  %123 = phi i64 [ %27, %121 ], [ 24, %120 ], [ 24, %109 ], [ 24, %117 ]
  %124 = add i64 %123, %6
  %125 = inttoptr i64 %124 to ptr
  store i64 %107, ptr %125, align 8
  br label %127
126:
  br i1 %8, label %117, label %120
127:
  %128 = phi i64 [ %31, %22 ], [ %107, %122 ], [ 0, %104 ], [ 0, %53 ]
  ret i64 %128
}
define i64 @measure_appended(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 512
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = and i64 %1, 1
  %7 = icmp eq i64 %6, 0
  %8 = ashr i64 %1, 7
  %9 = and i64 %8, -2
  %10 = select i1 %7, i64 %9, i64 %1
  br i1 %7, label %17, label %20
11:
  %12 = and i64 %1, 2
  %13 = icmp eq i64 %12, 0
  %14 = select i1 %13, i64 4, i64 254
  %15 = and i64 %14, %1
  %16 = icmp eq i64 %15, 6
  br label %20
17:
  %18 = and i64 %1, 254
  %19 = icmp eq i64 %18, 10
  br i1 %19, label %20, label %11
20:
  %21 = phi i1 [ true, %2 ], [ %16, %11 ], [ false, %17 ]
  %22 = icmp slt i64 %10, 2097144
  %23 = and i1 %22, %21
  %24 = shl i64 %10, 3
  %25 = add i64 %24, 64
  %26 = select i1 %23, i64 %25, i64 24
  %27 = add i64 %26, %5
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp slt i64 %29, 4294967296
  br i1 %30, label %53, label %31
31:
  %32 = lshr i64 %29, 32
  %33 = add i64 %0, 32
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = shl nuw i64 %29, 1
  %37 = and i64 %36, 8589934590
  %38 = add nuw nsw i64 %37, 16
  %39 = add i64 %38, %35
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = shl nuw nsw i64 %42, 1
  %44 = add nsw i64 %43, %35
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = lshr i32 %46, 1
  %48 = zext nneg i32 %47 to i64
  %49 = add nuw nsw i64 %32, %48
  %50 = shl nuw nsw i64 %49, 1
  %51 = and i64 %50, 4294967294
  %52 = or disjoint i64 %51, 1
  br label %53
53:
  %54 = phi i64 [ %52, %31 ], [ 0, %20 ]
  ret i64 %54
}
define i64 @set_register(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 512
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = icmp eq i64 %9, 0
  br i1 %10, label %11, label %16
11:
  %12 = add i64 %6, 8
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp sgt i64 %14, 4194303
  br i1 %15, label %16, label %18
16:
  %17 = or i64 %9, 1
  store i64 %17, ptr %8, align 8
  br label %99
18:
  %19 = icmp eq i64 %14, 0
  %20 = and i64 %1, 1
  br i1 %19, label %21, label %24
21:
  %22 = ashr i64 %1, 7
  %23 = and i64 %22, -2
  br label %56
24:
  %25 = icmp eq i64 %20, 0
  %26 = ashr i64 %1, 7
  %27 = and i64 %26, -2
  %28 = select i1 %25, i64 %27, i64 %1
  %29 = add nsw i64 %28, 8
  br i1 %25, label %36, label %39
30:
  %31 = and i64 %1, 2
  %32 = icmp eq i64 %31, 0
  %33 = select i1 %32, i64 4, i64 254
  %34 = and i64 %33, %1
  %35 = icmp eq i64 %34, 6
  br label %39
36:
  %37 = and i64 %1, 254
  %38 = icmp eq i64 %37, 10
  br i1 %38, label %39, label %30
39:
  %40 = phi i1 [ true, %24 ], [ %35, %30 ], [ false, %36 ]
  %41 = icmp slt i64 %28, 2097144
  %42 = select i1 %40, i1 %41, i1 false
  %43 = select i1 %42, i64 %29, i64 3
  %44 = shl i64 %14, 3
  %45 = add i64 %6, 16777216
  %46 = add i64 %45, %44
  %47 = inttoptr i64 %46 to ptr
  store i64 %43, ptr %47, align 8
  %48 = shl i64 %43, 3
  %49 = add i64 %48, %6
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %6, 16777224
  %53 = add i64 %52, %44
  %54 = inttoptr i64 %53 to ptr
  store i64 %51, ptr %54, align 8
  %55 = add nsw i64 %14, 2
  store i64 %55, ptr %13, align 8
  br label %56
56:
  %57 = phi i64 [ %23, %21 ], [ %27, %39 ]
  %58 = icmp eq i64 %20, 0
  %59 = select i1 %58, i64 %57, i64 %1
  %60 = freeze i64 %59
  br i1 %58, label %67, label %70
61:
  %62 = and i64 %1, 2
  %63 = icmp eq i64 %62, 0
  %64 = select i1 %63, i64 4, i64 254
  %65 = and i64 %64, %1
  %66 = icmp eq i64 %65, 6
  br label %70
67:
  %68 = and i64 %1, 254
  %69 = icmp eq i64 %68, 10
  br i1 %69, label %70, label %61
70:
  %71 = phi i1 [ true, %56 ], [ %66, %61 ], [ false, %67 ]
  %72 = icmp slt i64 %60, 2097144
  %73 = and i1 %72, %71
  %74 = shl i64 %60, 3
  %75 = add i64 %74, 64
  %76 = select i1 %73, i64 %75, i64 24
  %77 = add i64 %76, %6
  %78 = inttoptr i64 %77 to ptr
  store i64 %2, ptr %78, align 8
  %79 = add nsw i64 %60, 8
  br i1 %58, label %88, label %91
80:
  %81 = and i64 %1, 2
  %82 = icmp eq i64 %81, 0
  %83 = select i1 %82, i64 4, i64 254
  %84 = and i64 %83, %1
  %85 = freeze i64 %84
  %86 = icmp eq i64 %85, 6
  %87 = and i1 %86, %72
  br i1 %87, label %92, label %93
88:
  %89 = and i64 %1, 254
  %90 = icmp eq i64 %89, 10
  br i1 %90, label %93, label %80
91:
  br i1 %72, label %92, label %93
92:
  br label %93
93:
  %94 = phi i64 [ %79, %92 ], [ 3, %91 ], [ 3, %80 ], [ 3, %88 ]
  %95 = add i64 %6, 32
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = tail call i64 @llvm.smax.i64(i64 %97, i64 %94)
  store i64 %98, ptr %96, align 8
  br label %99
99:
  %100 = phi i64 [ 0, %16 ], [ 258, %93 ]
  ret i64 %100
}
define i64 @get_appendable(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 512
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = and i64 %1, 1
  %7 = icmp eq i64 %6, 0
  %8 = ashr i64 %1, 7
  %9 = and i64 %8, -2
  %10 = select i1 %7, i64 %9, i64 %1
  br i1 %7, label %17, label %20
11:
  %12 = and i64 %1, 2
  %13 = icmp eq i64 %12, 0
  %14 = select i1 %13, i64 4, i64 254
  %15 = and i64 %14, %1
  %16 = icmp eq i64 %15, 6
  br label %20
17:
  %18 = and i64 %1, 254
  %19 = icmp eq i64 %18, 10
  br i1 %19, label %20, label %11
20:
  %21 = phi i1 [ true, %2 ], [ %16, %11 ], [ false, %17 ]
  %22 = icmp slt i64 %10, 2097144
  %23 = and i1 %22, %21
  %24 = shl i64 %10, 3
  %25 = add i64 %24, 64
  %26 = select i1 %23, i64 %25, i64 24
  %27 = add i64 %26, %5
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp sgt i64 %29, 4294967295
  br i1 %30, label %49, label %31
31:
  %32 = and i64 %29, 7
  %33 = icmp eq i64 %32, 4
  br i1 %33, label %34, label %44
34:
  %35 = add i64 %0, 32
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = shl nsw i64 %29, 1
  %39 = add nsw i64 %37, %38
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = and i32 %41, 1
  %43 = icmp eq i32 %42, 0
  br i1 %43, label %44, label %49
44:
  %45 = add i64 %0, 40
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = or i64 %47, 1
  store i64 %48, ptr %46, align 8
  br label %49
49:
  %50 = phi i64 [ 0, %44 ], [ %29, %34 ], [ %29, %20 ]
  ret i64 %50
}
define i64 @append_to_register(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = trunc i64 %2 to i32
  %10 = inttoptr i64 %8 to ptr
  store i32 %9, ptr %10, align 4
  %11 = add nsw i64 %8, 4
  %12 = trunc i64 %3 to i32
  %13 = inttoptr i64 %11 to ptr
  store i32 %12, ptr %13, align 4
  %14 = add nsw i64 %8, 8
  store i64 %14, ptr %7, align 8
  %15 = icmp ult i64 %2, 4294967296
  br i1 %15, label %26, label %16
16:
  %17 = add i64 %0, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = shl i64 %2, 1
  %21 = and i64 %20, 8589934590
  %22 = add nuw nsw i64 %21, 16
  %23 = add i64 %22, %19
  %24 = inttoptr i64 %23 to ptr
  %25 = load i32, ptr %24, align 4
  br label %26
26:
  %27 = phi i32 [ %25, %16 ], [ %9, %4 ]
  %28 = inttoptr i64 %14 to ptr
  store i32 %27, ptr %28, align 4
  %29 = add nsw i64 %8, 12
  store i64 %29, ptr %7, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @0(ptr %5, i64 %0, i64 %8)
  %30 = load i64, ptr %5, align 8
  %31 = and i64 %2, -4294967296
  %32 = add nsw i64 %31, 4294967296
  %33 = add nsw i64 %32, %30
  %34 = add i64 %0, 512
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = add i64 %0, 40
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %41, label %46
41:
  %42 = add i64 %36, 8
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp sgt i64 %44, 4194303
  br i1 %45, label %46, label %48
46:
  %47 = or i64 %39, 1
  store i64 %47, ptr %38, align 8
  br label %129
48:
  %49 = icmp eq i64 %44, 0
  %50 = and i64 %1, 1
  br i1 %49, label %51, label %54
51:
  %52 = ashr i64 %1, 7
  %53 = and i64 %52, -2
  br label %86
54:
  %55 = icmp eq i64 %50, 0
  %56 = ashr i64 %1, 7
  %57 = and i64 %56, -2
  %58 = select i1 %55, i64 %57, i64 %1
  %59 = add nsw i64 %58, 8
  br i1 %55, label %66, label %69
60:
  %61 = and i64 %1, 2
  %62 = icmp eq i64 %61, 0
  %63 = select i1 %62, i64 4, i64 254
  %64 = and i64 %63, %1
  %65 = icmp eq i64 %64, 6
  br label %69
66:
  %67 = and i64 %1, 254
  %68 = icmp eq i64 %67, 10
  br i1 %68, label %69, label %60
69:
  %70 = phi i1 [ true, %54 ], [ %65, %60 ], [ false, %66 ]
  %71 = icmp slt i64 %58, 2097144
  %72 = select i1 %70, i1 %71, i1 false
  %73 = select i1 %72, i64 %59, i64 3
  %74 = shl i64 %44, 3
  %75 = add i64 %36, 16777216
  %76 = add i64 %75, %74
  %77 = inttoptr i64 %76 to ptr
  store i64 %73, ptr %77, align 8
  %78 = shl i64 %73, 3
  %79 = add i64 %78, %36
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add i64 %36, 16777224
  %83 = add i64 %82, %74
  %84 = inttoptr i64 %83 to ptr
  store i64 %81, ptr %84, align 8
  %85 = add nsw i64 %44, 2
  store i64 %85, ptr %43, align 8
  br label %86
86:
  %87 = phi i64 [ %53, %51 ], [ %57, %69 ]
  %88 = icmp eq i64 %50, 0
  %89 = select i1 %88, i64 %87, i64 %1
  %90 = freeze i64 %89
  br i1 %88, label %97, label %100
91:
  %92 = and i64 %1, 2
  %93 = icmp eq i64 %92, 0
  %94 = select i1 %93, i64 4, i64 254
  %95 = and i64 %94, %1
  %96 = icmp eq i64 %95, 6
  br label %100
97:
  %98 = and i64 %1, 254
  %99 = icmp eq i64 %98, 10
  br i1 %99, label %100, label %91
100:
  %101 = phi i1 [ true, %86 ], [ %96, %91 ], [ false, %97 ]
  %102 = icmp slt i64 %90, 2097144
  %103 = and i1 %102, %101
  %104 = shl i64 %90, 3
  %105 = add i64 %104, 64
  %106 = select i1 %103, i64 %105, i64 24
  %107 = add i64 %106, %36
  %108 = inttoptr i64 %107 to ptr
  store i64 %33, ptr %108, align 8
  %109 = add nsw i64 %90, 8
  br i1 %88, label %118, label %121
110:
  %111 = and i64 %1, 2
  %112 = icmp eq i64 %111, 0
  %113 = select i1 %112, i64 4, i64 254
  %114 = and i64 %113, %1
  %115 = freeze i64 %114
  %116 = icmp eq i64 %115, 6
  %117 = and i1 %116, %102
  br i1 %117, label %122, label %123
118:
  %119 = and i64 %1, 254
  %120 = icmp eq i64 %119, 10
  br i1 %120, label %123, label %110
121:
  br i1 %102, label %122, label %123
122:
  br label %123
123:
  %124 = phi i64 [ %109, %122 ], [ 3, %121 ], [ 3, %110 ], [ 3, %118 ]
  %125 = add i64 %36, 32
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = tail call i64 @llvm.smax.i64(i64 %127, i64 %124)
  store i64 %128, ptr %126, align 8
  br label %129
129:
  %130 = phi i64 [ 0, %46 ], [ 258, %123 ]
  ret i64 %130
}
define i64 @open_savepoint(i64 %0) nounwind {
  %2 = add i64 %0, 512
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add i64 %4, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = shl i64 %7, 3
  %9 = add i64 %8, %4
  %10 = add i64 %9, 16777216
  %11 = inttoptr i64 %10 to ptr
  store i64 0, ptr %11, align 8
  %12 = inttoptr i64 %4 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %9, 16777224
  %15 = inttoptr i64 %14 to ptr
  store i64 %13, ptr %15, align 8
  %16 = add nsw i64 %7, 2
  store i64 %16, ptr %6, align 8
  ret i64 %7
}
define noundef i64 @close_savepoint(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 512
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %6, 8
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 40
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = icmp ne i64 %12, 0
  %14 = and i64 %12, 4
  %15 = icmp eq i64 %14, 0
  %16 = and i1 %13, %15
  %17 = icmp eq i64 %1, 0
  %18 = icmp ne i64 %2, 0
  %19 = select i1 %17, i1 %18, i1 false
  br i1 %19, label %20, label %28
20:
  %21 = add i64 %0, 224
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add i64 %0, 208
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = icmp sgt i64 %23, %26
  br label %28
28:
  %29 = phi i1 [ %27, %20 ], [ false, %3 ]
  %30 = or i1 %16, %29
  br i1 %30, label %31, label %34
31:
  %32 = sub i64 %1, %9
  %33 = icmp sgt i64 %32, 0
  br i1 %33, label %38, label %39
34:
  %35 = add nsw i64 %1, 2
  %36 = icmp eq i64 %9, %35
  %37 = select i1 %17, i1 true, i1 %36
  br i1 %37, label %38, label %65
38:
  store i64 %1, ptr %8, align 8
  br label %65
39:
  %40 = and i64 %32, -9223372036854775807
  %41 = icmp eq i64 %40, -9223372036854775807
  %42 = sub i64 0, %32
  %43 = lshr i64 %42, 1
  %44 = zext i1 %41 to i64
  %45 = add nuw nsw i64 %43, %44
  %46 = icmp eq i64 %45, 0
  br i1 %46, label %38, label %47
47:
  %48 = add nsw i64 %9, 2097150
  br label %49
49:
  %50 = phi i64 [ %52, %49 ], [ %45, %47 ]
  %51 = phi i64 [ %53, %49 ], [ %48, %47 ]
  %52 = add nsw i64 %50, -1
  %53 = add i64 %51, -2
  %54 = shl i64 %51, 3
  %55 = add i64 %54, %6
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add i64 %54, %7
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = shl i64 %57, 3
  %62 = add i64 %61, %6
  %63 = inttoptr i64 %62 to ptr
  store i64 %60, ptr %63, align 8
  %64 = icmp samesign ugt i64 %50, 1
  br i1 %64, label %49, label %38
65:
  ret i64 0
}
define i64 @draw_position(i64 %0, i64 %1) nounwind {
  %3 = icmp sgt i64 %1, 0
  %4 = add i64 %0, 40
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = icmp eq i64 %6, 0
  %8 = select i1 %3, i1 %7, i1 false
  br i1 %8, label %11, label %9
9:
  %10 = or i64 %6, 1
  store i64 %10, ptr %5, align 8
  br label %32
11:
  %12 = add i64 %0, 512
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add nsw i64 %16, -7046029254386353131
  store i64 %17, ptr %15, align 8
  %18 = lshr i64 %17, 32
  %19 = xor i64 %18, %17
  %20 = mul i64 %19, -2960836687051489901
  %21 = lshr i64 %20, 32
  %22 = xor i64 %21, %20
  %23 = mul i64 %22, -2960836687051489901
  %24 = lshr i64 %23, 43
  %25 = lshr i64 %23, 11
  %26 = xor i64 %24, %25
  %27 = uitofp nneg i64 %26 to double
  %28 = fmul double %27, 0x3CA0000000000000
  %29 = uitofp nneg i64 %1 to double
  %30 = fmul double %28, %29
  %31 = fptosi double %30 to i64
  br label %32
32:
  %33 = phi i64 [ 0, %9 ], [ %31, %11 ]
  ret i64 %33
}
define i64 @begin_shuffle(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 48
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp slt i64 %1, 1
  br i1 %6, label %15, label %7
7:
  %8 = phi i64 [ %9, %7 ], [ 0, %2 ]
  %9 = add nuw nsw i64 %8, 1
  %10 = trunc i64 %8 to i32
  %11 = shl i64 %8, 2
  %12 = add i64 %11, %5
  %13 = inttoptr i64 %12 to ptr
  store i32 %10, ptr %13, align 4
  %14 = icmp eq i64 %1, %9
  br i1 %14, label %15, label %7
15:
  %16 = shl nsw i64 %1, 2
  %17 = add nsw i64 %5, %16
  store i64 %17, ptr %4, align 8
  ret i64 %5
}
define i64 @continue_shuffle(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp sgt i64 %2, 0
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp eq i64 %7, 0
  %9 = select i1 %4, i1 %8, i1 false
  br i1 %9, label %12, label %10
10:
  %11 = or i64 %7, 1
  store i64 %11, ptr %6, align 8
  br label %34
12:
  %13 = add i64 %0, 512
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add nsw i64 %17, -7046029254386353131
  store i64 %18, ptr %16, align 8
  %19 = lshr i64 %18, 32
  %20 = xor i64 %19, %18
  %21 = mul i64 %20, -2960836687051489901
  %22 = lshr i64 %21, 32
  %23 = xor i64 %22, %21
  %24 = mul i64 %23, -2960836687051489901
  %25 = lshr i64 %24, 43
  %26 = lshr i64 %24, 11
  %27 = xor i64 %25, %26
  %28 = uitofp nneg i64 %27 to double
  %29 = fmul double %28, 0x3CA0000000000000
  %30 = uitofp nneg i64 %2 to double
  %31 = fmul double %29, %30
  %32 = fptosi double %31 to i64
  %33 = shl i64 %32, 2
  br label %34
34:
  %35 = phi i64 [ 0, %10 ], [ %33, %12 ]
  %36 = add i64 %35, %1
  %37 = inttoptr i64 %36 to ptr
  %38 = load i32, ptr %37, align 4
  %39 = zext i32 %38 to i64
  %40 = shl i64 %2, 2
  %41 = add i64 %1, -4
  %42 = add i64 %41, %40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  store i32 %44, ptr %37, align 4
  ret i64 %39
}
define i64 @count_interval(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 1
  %5 = icmp ne i64 %4, 0
  %6 = and i64 %1, 255
  %7 = icmp eq i64 %6, 10
  %8 = or i1 %5, %7
  br i1 %8, label %9, label %15
9:
  %10 = and i64 %2, 1
  %11 = icmp ne i64 %10, 0
  %12 = and i64 %2, 255
  %13 = icmp eq i64 %12, 10
  %14 = or i1 %11, %13
  br i1 %14, label %43, label %15
15:
  %16 = add i64 %0, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %74
20:
  %21 = shl i64 %2, 32
  %22 = ashr i64 %21, 33
  br label %44
23:
  %24 = ashr i64 %2, 32
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %44
26:
  %27 = add i64 %0, 32
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add i64 %29, 200
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = lshr i64 %2, 8
  %34 = xor i64 %33, -1
  %35 = shl nsw i64 %34, 3
  %36 = add i64 %32, %35
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = add nsw i64 %38, 40
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = sext i32 %41 to i64
  br label %44
43:
  br i1 %11, label %20, label %23
44:
  %45 = phi i64 [ %22, %20 ], [ %42, %26 ], [ %24, %23 ]
  br i1 %5, label %46, label %49
46:
  %47 = shl i64 %1, 32
  %48 = ashr i64 %47, 33
  br label %69
49:
  %50 = ashr i64 %1, 32
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %52, label %69
52:
  %53 = add i64 %0, 32
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %55, 200
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = lshr i64 %1, 8
  %60 = xor i64 %59, -1
  %61 = shl nsw i64 %60, 3
  %62 = add i64 %58, %61
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add nsw i64 %64, 40
  %66 = inttoptr i64 %65 to ptr
  %67 = load i32, ptr %66, align 4
  %68 = sext i32 %67 to i64
  br label %69
69:
  %70 = phi i64 [ %48, %46 ], [ %68, %52 ], [ %50, %49 ]
  %71 = sub nsw i64 %45, %70
  %72 = tail call i64 @llvm.smax.i64(i64 %71, i64 -1)
  %73 = add nsw i64 %72, 1
  br label %74
74:
  %75 = phi i64 [ %73, %69 ], [ 0, %15 ]
  ret i64 %75
}
define i64 @draw_number(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp sgt i64 %2, 0
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp eq i64 %7, 0
  %9 = select i1 %4, i1 %8, i1 false
  br i1 %9, label %38, label %10
10:
  %11 = or i64 %7, 1
  store i64 %11, ptr %6, align 8
  br label %182
12:
  %13 = and i64 %1, 1
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %18, label %15
15:
  %16 = shl i64 %1, 32
  %17 = ashr i64 %16, 33
  br label %61
18:
  %19 = ashr i64 %1, 32
  %20 = icmp eq i64 %19, 0
  br i1 %20, label %21, label %61
21:
  %22 = add i64 %0, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %24, 200
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = lshr i64 %1, 8
  %29 = xor i64 %28, -1
  %30 = shl nsw i64 %29, 3
  %31 = add i64 %27, %30
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = add nsw i64 %33, 40
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = sext i32 %36 to i64
  br label %61
38:
  %39 = add i64 %0, 512
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = add nsw i64 %43, -7046029254386353131
  store i64 %44, ptr %42, align 8
  %45 = lshr i64 %44, 32
  %46 = xor i64 %45, %44
  %47 = mul i64 %46, -2960836687051489901
  %48 = lshr i64 %47, 32
  %49 = xor i64 %48, %47
  %50 = mul i64 %49, -2960836687051489901
  %51 = lshr i64 %50, 43
  %52 = lshr i64 %50, 11
  %53 = xor i64 %51, %52
  %54 = uitofp nneg i64 %53 to double
  %55 = fmul double %54, 0x3CA0000000000000
  %56 = uitofp nneg i64 %2 to double
  %57 = fmul double %55, %56
  %58 = fptosi double %57 to i64
  %59 = load i64, ptr %6, align 8
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %12, label %182
61:
  %62 = phi i64 [ %17, %15 ], [ %37, %21 ], [ %19, %18 ]
  %63 = add nsw i64 %62, %58
  %64 = add i64 %63, 1073741824
  %65 = icmp ult i64 %64, 2147483648
  br i1 %65, label %66, label %70
66:
  %67 = shl nsw i64 %63, 1
  %68 = and i64 %67, 4294967294
  %69 = or disjoint i64 %68, 1
  br label %182
70:
  %71 = add i64 %0, 48
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = trunc i64 %63 to i32
  %75 = inttoptr i64 %73 to ptr
  store i32 %74, ptr %75, align 4
  store i64 %73, ptr %72, align 8
  %76 = load i64, ptr %6, align 8
  %77 = icmp eq i64 %76, 0
  br i1 %77, label %78, label %182
78:
  %79 = add i64 %0, 32
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add i64 %81, 200
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = load i32, ptr %75, align 4
  %86 = zext i32 %85 to i64
  %87 = xor i64 %86, -7046029258681320427
  %88 = zext i64 %87 to i128
  %89 = mul nuw i128 %88, 15485907386658061715
  %90 = lshr i128 %89, 64
  %91 = and i128 %89, 18446744073709551615
  %92 = xor i128 %90, %91
  %93 = mul nuw i128 %92, 15485907386658061715
  %94 = lshr i128 %93, 64
  %95 = xor i128 %94, %93
  %96 = trunc i128 %95 to i64
  %97 = and i64 %96, 4294967295
  %98 = lshr i64 %96, 13
  %99 = and i64 %98, 524280
  %100 = add i64 %84, 64
  %101 = add i64 %100, %99
  %102 = add i64 %84, 32
  %103 = inttoptr i64 %102 to ptr
  %104 = add i64 %84, 8
  %105 = inttoptr i64 %104 to ptr
  %106 = inttoptr i64 %84 to ptr
  %107 = add i64 %84, 16
  %108 = inttoptr i64 %107 to ptr
  %109 = add i64 %84, 24
  %110 = inttoptr i64 %109 to ptr
  br label %111
111:
  %112 = phi i64 [ %97, %78 ], [ %171, %167 ]
  %113 = phi i64 [ %101, %78 ], [ %170, %167 ]
  %114 = inttoptr i64 %113 to ptr
  %115 = load atomic i64, ptr %114 acquire, align 8
  %116 = icmp eq i64 %115, 0
  br i1 %116, label %117, label %150
117:
  %118 = cmpxchg ptr %103, i64 0, i64 1 acq_rel acquire, align 8
  %119 = extractvalue { i64, i1 } %118, 1
  br i1 %119, label %123, label %120
120:
  %121 = cmpxchg ptr %103, i64 0, i64 1 acq_rel acquire, align 8
  %122 = extractvalue { i64, i1 } %121, 1
  br i1 %122, label %123, label %120
123:
  %124 = load i64, ptr %105, align 8
  %125 = load i64, ptr %106, align 8
  %126 = add nsw i64 %124, 48
  %127 = load i64, ptr %108, align 8
  %128 = icmp sgt i64 %126, %127
  br i1 %128, label %149, label %129
129:
  %130 = load i64, ptr %110, align 8
  %131 = icmp slt i64 %125, %130
  br i1 %131, label %132, label %149
132:
  %133 = load i64, ptr %114, align 8
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %135, label %149
135:
  %136 = trunc i64 %125 to i32
  %137 = add i64 %124, 32
  %138 = inttoptr i64 %137 to ptr
  store i32 %136, ptr %138, align 4
  %139 = add i64 %124, 36
  %140 = inttoptr i64 %139 to ptr
  store i32 1, ptr %140, align 4
  %141 = add i64 %124, 40
  %142 = load i32, ptr %75, align 4
  %143 = inttoptr i64 %141 to ptr
  store i32 %142, ptr %143, align 4
  %144 = xor i64 %125, -1
  %145 = shl i64 %144, 3
  %146 = add i64 %145, %84
  %147 = inttoptr i64 %146 to ptr
  store i64 %124, ptr %147, align 8
  store i64 %126, ptr %105, align 8
  %148 = add nsw i64 %125, 1
  store atomic i64 %148, ptr %106 release, align 8
  store atomic i64 %124, ptr %114 release, align 8
  br label %149
149:
  store atomic i64 0, ptr %103 release, align 8
  br label %150
150:
  %151 = load atomic i64, ptr %114 acquire, align 8
  %152 = icmp eq i64 %151, 0
  br i1 %152, label %179, label %153
153:
  %154 = add i64 %151, 36
  %155 = inttoptr i64 %154 to ptr
  %156 = load i32, ptr %155, align 4
  %157 = icmp eq i32 %156, 1
  br i1 %157, label %158, label %167
158:
  %159 = add nsw i64 %151, 40
  %160 = inttoptr i64 %159 to ptr
  %161 = load <8 x i32>, ptr %160, align 4
  %162 = load <8 x i32>, ptr %75, align 4
  %163 = icmp ne <8 x i32> %161, %162
  %164 = bitcast <8 x i1> %163 to i8
  %165 = and i8 %164, 1
  %166 = icmp eq i8 %165, 0
  br i1 %166, label %172, label %167
167:
  %168 = shl nuw nsw i64 %112, 3
  %169 = and i64 %168, 24
  %170 = add nsw i64 %151, %169
  %171 = lshr i64 %112, 2
  br label %111
172:
  %173 = add i64 %151, 32
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = zext i32 %175 to i64
  %177 = shl nuw nsw i64 %176, 8
  %178 = or disjoint i64 %177, 10
  br label %182
179:
  %180 = load i64, ptr %6, align 8
  %181 = or i64 %180, 1
  store i64 %181, ptr %6, align 8
  br label %182
182:
  %183 = phi i64 [ 0, %38 ], [ %69, %66 ], [ 0, %70 ], [ %178, %172 ], [ 0, %179 ], [ 0, %10 ]
  ret i64 %183
}
define i64 @scale_size(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp slt i64 %3, 1
  br i1 %5, label %15, label %6
6:
  %7 = tail call i64 @llvm.umin.i64(i64 %3, i64 32)
  br label %8
8:
  %9 = phi i64 [ %13, %8 ], [ %1, %6 ]
  %10 = phi i64 [ %11, %8 ], [ %7, %6 ]
  %11 = add nsw i64 %10, -1
  %12 = mul nsw i64 %9, %2
  %13 = tail call i64 @llvm.smin.i64(i64 %12, i64 1073741823)
  %14 = icmp samesign ugt i64 %10, 1
  br i1 %14, label %8, label %15
15:
  %16 = phi i64 [ %1, %4 ], [ %13, %8 ]
  ret i64 %16
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
